package io.stackctl.standby;

import io.stackctl.cluster.StandbyState;
import java.time.Duration;
import java.time.Instant;

/** The delays and limits of standbys. */
public final class StandbyLimits {
    /** The consecutive failures after which another target is tried, and a problem is reported. */
    public static final int FAILURES_PER_TARGET = 4;

    /** How long a promotion may take, in addition to the leases that it waits for. */
    static final Duration PROMOTION_TIMEOUT = Duration.ofMinutes(10);

    /** How long a failover waits for the last changes from a node that can still send them. */
    static final Duration FINAL_COPY_TIMEOUT = Duration.ofMinutes(5);

    static final int MAX_ERROR_LENGTH = 400;

    static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(5);
    private static final int MAX_DOUBLINGS = 4;

    /** Higher, because each attempt may stop the service. */
    private static final int MAX_SWITCHOVER_DOUBLINGS = 8;

    private StandbyLimits() {}

    static Instant retryAt(StandbyState.Step step, StandbyState.Failure failure) {
        boolean repeatsSwitchover = step == StandbyState.Step.SWITCHOVER && failure.step() == step;
        int limit = repeatsSwitchover ? MAX_SWITCHOVER_DOUBLINGS : MAX_DOUBLINGS;
        return failure.at().plus(FIRST_RETRY_DELAY.multipliedBy(1L << Math.clamp(failure.count() - 1L, 0, limit)));
    }
}
