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
 * @param onFailureUnset whether a compose file left the action to the cluster; {@code onFailure} is then swarm's default
 * @param orderUnset whether a compose file left the order to the cluster; {@code order} is then swarm's default
 */
public record Rollout(
        int parallelism,
        Duration delay,
        Duration monitor,
        double maxFailureRatio,
        OnFailure onFailure,
        Order order,
        boolean onFailureUnset,
        boolean orderUnset) {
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
        onFailureUnset = onFailureUnset && onFailure == OnFailure.PAUSE;
        orderUnset = orderUnset && order == Order.STOP_FIRST;
    }

    /** Creates settings that leave nothing to the cluster, as those of the Docker API and of {@code service create} do. */
    public Rollout(
            int parallelism,
            Duration delay,
            Duration monitor,
            double maxFailureRatio,
            OnFailure onFailure,
            Order order) {
        this(parallelism, delay, monitor, maxFailureRatio, onFailure, order, false, false);
    }

    public Rollout with(OnFailure other) {
        return new Rollout(parallelism, delay, monitor, maxFailureRatio, other, order, false, orderUnset);
    }

    public Rollout withOrder(Order other) {
        return new Rollout(parallelism, delay, monitor, maxFailureRatio, onFailure, other, onFailureUnset, false);
    }

    public Rollout withParallelism(int other) {
        return new Rollout(other, delay, monitor, maxFailureRatio, onFailure, order, onFailureUnset, orderUnset);
    }

    /** Only a setting that has swarm's default can become unset. */
    public Rollout withUnset(boolean action, boolean replacementOrder) {
        return new Rollout(parallelism, delay, monitor, maxFailureRatio, onFailure, order, action, replacementOrder);
    }

    /** Returns a copy in which the unset settings keep swarm's defaults. */
    public Rollout withSwarmDefaults() {
        return withUnset(false, false);
    }

    /** Returns a copy that also leaves unset what {@code other} does, where it has swarm's default. */
    public Rollout withUnsetOf(Rollout other) {
        return withUnset(onFailureUnset || other.onFailureUnset, orderUnset || other.orderUnset);
    }
}
