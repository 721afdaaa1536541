package io.stackctl.plan;

import io.stackctl.cluster.Node;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.ServiceSpec;

/** Decides whether a spec change requires replacing a task. */
final class Replacement {
    private Replacement() {}

    static boolean needed(ServiceSpec running, ServiceSpec wanted) {
        return !wanted.keepsTasksOf(running);
    }

    /** Also considers whether the new constraints still allow the task's node. */
    static boolean needed(ServiceSpec running, ServiceSpec wanted, Node node) {
        return needed(running, wanted)
                || (!running.placement().equals(wanted.placement())
                        && !Constraints.match(wanted.placement().constraints(), node));
    }
}
