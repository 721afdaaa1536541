package io.stackctl.rollout;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Computes when a rollout gives up on a task that does not serve. */
public final class ProgressDeadline {
    private ProgressDeadline() {}

    /**
     * The deadline counts from the start of the rollout for a slot that keeps failing, and from the task's own start
     * otherwise. A crash-looping slot is abandoned after half the deadline but no sooner, because it may be waiting for
     * another service whose image is still being pulled.
     *
     * @param timeout when the deploy of a project times out, which takes the place of the default deadline
     */
    public static Instant of(ServiceSpec spec, Progress.Rolling rolling, Task task, Optional<Instant> timeout) {
        boolean keepsFailing = task.attempts().consecutive() >= Limits.RESTARTS_AT_POLICY_DELAY;
        boolean crashLooping = task.attempts().early() >= Limits.CRASH_LOOP;
        Instant from = keepsFailing
                ? rolling.startedAt()
                : Collections.max(List.of(rolling.startedAt(), task.createdAt(), task.notBefore()));
        Duration allowed = spec.pace().progressDeadline();
        Instant limit = from.plus(crashLooping ? allowed.dividedBy(2) : allowed);
        if (timeout.isEmpty() || crashLooping || !allowed.equals(Defaults.PROGRESS_DEADLINE)) {
            return limit;
        }
        return task.status().unhealthy() ? timeout.get() : Collections.max(List.of(limit, timeout.get()));
    }
}
