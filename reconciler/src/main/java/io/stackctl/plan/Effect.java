package io.stackctl.plan;

import io.stackctl.spec.Rollout;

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
     */
    record TasksReplaced(int tasks, Rollout.Order order, int parallelism, boolean forcedStopFirst) implements Effect {}

    /** Only the number of tasks changes. */
    record Scaled(int from, int to) implements Effect {}

    /** A paused rollout to the same spec resumes, and has no task left to replace. */
    record Resumed() implements Effect {}

    /** The object, which is not in use, is removed and recreated. */
    record Remade() implements Effect {}

    Effect IN_PLACE = new InPlace();
}
