package io.stackctl.node.agent.task;

import io.stackctl.cluster.Phase;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.image.engine.Images;
import io.stackctl.view.TaskAssignment;

/**
 * Detects when a task's image name refers to a different local image than the task runs, after a build, tag or load. If
 * the spec pins no digest, only the node can detect this.
 */
public final class StaleImageCheck {
    private final TaskRunnerContext context;
    /** The value of {@link Images#names} at the last check. */
    private long checkedVersion = -1;

    StaleImageCheck(TaskRunnerContext context) {
        this.context = context;
    }

    public static boolean mayMove(TaskAssignment task) {
        return !task.spec().container().image().contains("@");
    }

    /** Queries the engine if image names have changed since the last check, and updates the task's warning. */
    void check(TaskAssignment task, ContainerState container, TaskStatusTracker account) {
        long names = context.images().names();
        if (checkedVersion == names || !mayMove(task) || account.phase() != Phase.RUNNING) {
            return;
        }
        var name = task.spec().container().image();
        try {
            boolean moved = context.runtime()
                    .image(name)
                    .filter(now -> !container.image().isEmpty() && !now.id().equals(container.image()))
                    .isPresent();
            var update = "stackctl service update --force " + task.spec().name();
            // A status saved by an earlier version may still carry the warning in its old wording.
            account.warns(
                    "it runs an older image than the one that is named " + name + " on its node now; " + update
                            + " replaces it",
                    false);
            account.warns(
                    "a task runs an older image than the one now tagged " + name + " on its node; to replace it, run "
                            + update,
                    moved);
            checkedVersion = names;
        } catch (RuntimeFailure _) {
            // The runner detects engine failures itself and retries.
        }
    }
}
