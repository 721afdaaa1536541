package io.stackctl.rollout;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.spec.project.ProjectLifecycle;

/**
 * Decides which tasks a drain moves, and a restart of their host brings back, although they are never restarted: a
 * project's servers whose file has no {@code restart} key. Any other task may be doing work that must not run twice.
 */
public final class DrainedServers {
    private DrainedServers() {}

    /** Whether the service's tasks move if they are servers. That is false if another service awaits their completion. */
    public static boolean appliesTo(ServiceSpec service) {
        return ProjectLifecycle.applies(service)
                && SlotHealth.isLongRunning(service)
                && service.restart().condition() == Restart.Condition.NONE
                && ProjectLabels.RESTART_OMITTED.equals(service.labels().get(ProjectLabels.RESTART_KEY));
    }

    /** Whether the task listens or is healthy. {@code spec} is the task's own. */
    public static boolean isServer(ServiceSpec spec, Task task) {
        boolean healthy = task.hasHealthCheck(spec)
                && task.phase() == Phase.RUNNING
                && !task.status().unhealthy();
        boolean listens = task.status().portsSinceReady().listensOnChosenPort();
        return task.alive() && !task.status().processExited() && (listens || healthy);
    }

    /** Whether the task, which may have ended, has listened or been healthy. {@code spec} is the task's own. */
    public static boolean hasServed(ServiceSpec spec, Task task) {
        return task.status().health().passed()
                || (task.hasHealthCheck(spec) && task.status().runningSince().isPresent())
                || task.status().portsSinceReady().listensOnChosenPort();
    }
}
