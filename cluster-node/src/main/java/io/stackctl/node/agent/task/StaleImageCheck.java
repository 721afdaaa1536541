package io.stackctl.node.agent.task;

import io.stackctl.cluster.Phase;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.image.Images;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.TaskAssignment;

/**
 * Detects when a task's image name refers to a different local image than the task runs, after a build, tag or load. If
 * the spec pins no digest, only the node can detect this.
 */
public final class StaleImageCheck {
    private final TaskRunnerContext context;
    /** The value of {@link Images#nameGeneration} at the last check. */
    private long checkedVersion = -1;

    StaleImageCheck(TaskRunnerContext context) {
        this.context = context;
    }

    public static boolean isUnpinned(TaskAssignment task) {
        return !task.spec().container().image().contains("@");
    }

    /** Queries the engine if image names have changed since the last check, and updates the task's warning. */
    void check(TaskAssignment task, ContainerState container, TaskStatusTracker tracker) {
        long version = context.images().nameGeneration();
        if (checkedVersion == version || !isUnpinned(task) || tracker.phase() != Phase.RUNNING) {
            return;
        }
        var name = task.spec().container().image();
        try {
            boolean stale = context.runtime()
                    .image(name)
                    .filter(current ->
                            !container.image().isEmpty() && !current.id().equals(container.image()))
                    .isPresent();
            var update = ProjectLifecycle.recreateCommand(task.spec());
            // A status saved by an earlier version may still carry the warning in its old wording, so clear that
            // warning.
            tracker.setWarning(
                    "it runs an older image than the one that is named " + name + " on its node now; " + update
                            + " replaces it",
                    false);
            tracker.setWarning(
                    "a task runs an older image than the one now tagged " + name + " on its node; to replace it, run "
                            + update,
                    stale);
            checkedVersion = version;
        } catch (RuntimeFailure _) {
            // The runner detects engine failures itself and retries.
        }
    }
}
