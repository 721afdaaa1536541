package io.stackctl.rollout;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Computes when a task that does not serve counts as failed. */
public final class ProgressDeadline {
    /** A project's deploy with a longer timeout stretches the deadline in proportion. */
    private static final Duration USUAL_TIMEOUT = Duration.ofMinutes(10);

    private ProgressDeadline() {}

    /** Outside a rollout, the deadline counts from the task's last progress, because it may have been held back for any time. */
    public static Instant of(ServiceSpec spec, Task task) {
        return Collections.max(List.of(
                        task.createdAt(), task.notBefore(), task.status().at()))
                .plus(spec.pace().progressDeadline());
    }

    /** How long a service may keep crashing after its monitor period, once the rest of its stack is up. */
    public static Duration forLateCrashes(ServiceSpec spec) {
        return spec.pace().progressDeadline().dividedBy(10);
    }

    /**
     * The deadline counts from the start of the rollout for a slot that keeps failing, and from the task's own start
     * otherwise. A crash-looping slot is abandoned after half the deadline but no sooner, because it may be waiting for
     * another service whose image is still being pulled.
     *
     * @param timeout when the deploy of a project times out, which also ends the wait for an unhealthy task
     */
    public static Instant of(ServiceSpec spec, Progress.Rolling rolling, Task task, Optional<Instant> timeout) {
        boolean crashLooping = task.attempts().early() > Limits.RESTARTS_AT_POLICY_DELAY;
        // One longer run resets the count of failures in a row, but must not extend the rollout.
        boolean keepsFailing = task.attempts().consecutive() >= (crashLooping ? 1 : Limits.RESTARTS_AT_POLICY_DELAY);
        Instant from = keepsFailing
                ? rolling.startedAt()
                : Collections.max(List.of(rolling.startedAt(), task.createdAt(), task.notBefore()));
        Duration allowed = spec.pace().progressDeadline();
        if (crashLooping || timeout.isEmpty()) {
            return from.plus(crashLooping ? allowed.dividedBy(2) : allowed);
        }
        double stretch =
                (double) Duration.between(rolling.startedAt(), timeout.get()).toMillis() / USUAL_TIMEOUT.toMillis();
        Instant limit = from.plusMillis(Math.round(allowed.toMillis() * Math.max(1, stretch)));
        return task.status().unhealthy() ? Collections.min(List.of(limit, timeout.get())) : limit;
    }
}
