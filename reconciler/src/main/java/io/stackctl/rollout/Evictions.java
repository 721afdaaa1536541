package io.stackctl.rollout;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;

/** Recognizes and explains a task that had to leave its node and gets no replacement, so that every report agrees. */
public final class Evictions {
    /** Follows the name of the task. The state does not record whether a drain, a constraint or a rebalance moved it. */
    public static final String EXPLANATION =
            "was stopped by a drain or another move, and its restart policy allows no replacement";

    private Evictions() {}

    /** {@code spec} is the service's current spec, and {@code task} the task that decides the verdict of its slot. */
    public static boolean wasEvicted(Service service, ServiceSpec spec, Task task) {
        return task.phase() == Phase.SHUTDOWN
                && task.desired() == Desired.SHUTDOWN
                && task.slot() instanceof Slot.Replica
                && service.progress() instanceof Progress.Settled
                && !service.stopped()
                && spec.restart().condition() == Restart.Condition.NONE;
    }

    /** The arguments of the command that starts the service's evicted tasks again. */
    public static String startArguments(ServiceSpec spec) {
        return (ProjectLifecycle.applies(spec) ? "start " : "service update --force ") + spec.name();
    }
}
