package io.stackctl.spec;

import java.time.Duration;

/**
 * The configuration of a rolling update or a rollback.
 *
 * @param parallelism the number of slots updated at once; 0 means all
 * @param delay the time between finishing the update of one slot and starting the update of the next
 * @param monitor how long a new task is monitored for failure after it starts serving
 * @param maxFailureRatio the tolerated ratio of failed slots to all slots of the rollout; exceeding it triggers {@code
 *     onFailure}
 */
public record Rollout(
        int parallelism, Duration delay, Duration monitor, double maxFailureRatio, OnFailure onFailure, Order order) {
    /** What a rollout does when too many slots failed. */
    public enum OnFailure {
        PAUSE,
        CONTINUE,
        ROLLBACK
    }

    /** Whether the old task of a slot stops before or after the new one serves. */
    public enum Order {
        STOP_FIRST,
        START_FIRST
    }

    public Rollout {
        if (parallelism < 0 || delay.isNegative() || monitor.isNegative()) {
            throw new IllegalArgumentException("rollout parallelism, delay and monitor must not be negative");
        }
        if (!(maxFailureRatio >= 0 && maxFailureRatio <= 1)) {
            throw new IllegalArgumentException("max failure ratio must be between 0 and 1: " + maxFailureRatio);
        }
    }

    public Rollout with(OnFailure other) {
        return new Rollout(parallelism, delay, monitor, maxFailureRatio, other, order);
    }

    public Rollout withOrder(Order other) {
        return new Rollout(parallelism, delay, monitor, maxFailureRatio, onFailure, other);
    }
}
