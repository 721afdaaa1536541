package io.stackctl.cli.wait;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The time that is left to wait for a rollout. An instance serves one wait. */
public final class WaitTimeout {
    /** Ends the wait even if the cluster reports a deferred start forever. */
    private static final Duration MAX_UNCOUNTED = Duration.ofHours(24);

    private final Optional<Duration> limit;
    private final Duration maxUncounted;
    private Duration elapsed = Duration.ZERO;
    private Duration uncounted = Duration.ZERO;

    private WaitTimeout(Optional<Duration> limit, Duration maxUncounted) {
        this.limit = limit;
        this.maxUncounted = maxUncounted;
    }

    /** Counts all time. Without a limit, it never expires. */
    public static WaitTimeout fixed(Optional<Duration> limit) {
        return new WaitTimeout(limit, Duration.ZERO);
    }

    /** Does not count the time in which the next task may not start. */
    static WaitTimeout excludingDeferredStarts(Duration limit) {
        return new WaitTimeout(Optional.of(limit), MAX_UNCOUNTED);
    }

    WaitTimeout restarted() {
        return new WaitTimeout(limit, maxUncounted);
    }

    /** {@code deferred} describes the time since the previous call. */
    void advanceTo(Duration sinceStart, boolean deferred) {
        if (deferred) {
            uncounted = Collections.min(List.of(uncounted.plus(sinceStart.minus(elapsed)), maxUncounted));
        }
        elapsed = sinceStart;
    }

    /** The limit, plus the time that was not counted. */
    Optional<Duration> total() {
        return limit.map(uncounted::plus);
    }

    Optional<Duration> remaining() {
        return total().map(total -> Collections.max(List.of(total.minus(elapsed), Duration.ZERO)));
    }

    boolean hasExpired() {
        return remaining().filter(Duration::isZero).isPresent();
    }
}
