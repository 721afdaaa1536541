package io.stackctl.cluster;

import java.time.Instant;
import java.util.List;

/**
 * The restart history of a task's slot under the task's spec version.
 *
 * @param total the number of restarts so far; 0 for a slot's first task
 * @param consecutive the number of failures since the slot last recovered or completed a run;
 *     determines the backoff. It exceeds {@code total} if the slot was already broken under an earlier spec
 * @param early the number of the current rollout's attempts in this slot that ended within their monitor period
 * @param recent the times of the latest restarts, oldest first; at most {@link Limits#RECENT_RESTARTS}
 */
public record Attempts(int total, int consecutive, int early, List<Instant> recent) {
    public static final Attempts NONE = new Attempts(0, 0, 0, List.of());

    public Attempts {
        recent = List.copyOf(recent);
        if (recent.size() > Limits.RECENT_RESTARTS) {
            throw new IllegalArgumentException("too many recent restarts: " + recent.size());
        }
    }

    public Attempts early(int count) {
        return new Attempts(total, consecutive, count, recent);
    }
}
