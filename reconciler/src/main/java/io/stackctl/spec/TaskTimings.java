package io.stackctl.spec;

import java.time.Duration;
import java.util.Optional;

/**
 * The task lifecycle timings that stackctl adds to Docker's.
 *
 * @param drain how long a task keeps running between leaving all load balancers and receiving its stop signal
 * @param progressDeadline a task that is not serving this long after it may start counts as failed
 * @param lease present for tasks that must never run twice at the same time; empty for tasks that keep running without
 *     contact with the managers
 */
public record TaskTimings(Duration drain, Duration progressDeadline, Optional<Lease> lease) {
    public TaskTimings {
        if (drain.isNegative() || progressDeadline.isNegative() || progressDeadline.isZero()) {
            throw new IllegalArgumentException(
                    "drain must not be negative, and the progress deadline must be positive");
        }
    }

    /** Creates timings without a lease. */
    public TaskTimings(Duration drain, Duration progressDeadline) {
        this(drain, progressDeadline, Optional.empty());
    }
}
