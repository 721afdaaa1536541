package io.stackctl.plan;

import io.stackctl.rollout.OrderReason;
import io.stackctl.spec.Rollout;
import java.util.Optional;

/** The effect of a change on running tasks and objects. */
public sealed interface Effect {
    /** Nothing restarts. */
    record InPlace() implements Effect {}

    /**
     * Tasks are replaced.
     *
     * @param parallelism the number of slots updated at once; 0 means all
     * @param forcedStopFirst whether start-first is overridden because a new task needs a resource that the old task
     *     holds
     * @param defaultReason why the cluster chose the order; empty if the spec sets it
     */
    record TasksReplaced(
            int tasks,
            Rollout.Order order,
            int parallelism,
            boolean forcedStopFirst,
            Optional<OrderReason> defaultReason)
            implements Effect {
        /** For an order that the cluster did not choose. */
        public TasksReplaced(int tasks, Rollout.Order order, int parallelism, boolean forcedStopFirst) {
            this(tasks, order, parallelism, forcedStopFirst, Optional.empty());
        }

        public TasksReplaced withForcedStopFirst(boolean forced) {
            return new TasksReplaced(tasks, order, parallelism, forced, defaultReason);
        }

        TasksReplaced withDefaultOrder(OrderReason reason) {
            return new TasksReplaced(tasks, reason.order(), parallelism, forcedStopFirst, Optional.of(reason));
        }
    }

    /** Only the number of tasks changes. */
    record Scaled(int from, int to) implements Effect {}

    /** A paused rollout to the same spec resumes, and has no task left to replace. */
    record Resumed() implements Effect {}

    /** The object, which is not in use, is removed and recreated. */
    record Remade() implements Effect {}

    Effect IN_PLACE = new InPlace();
}
