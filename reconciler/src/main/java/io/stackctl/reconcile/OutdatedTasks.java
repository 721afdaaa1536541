package io.stackctl.reconcile;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.Constraints;

/**
 * Decides whether a task must be replaced to match its service's spec. The rule follows Docker's test for stale tasks.
 */
final class OutdatedTasks {
    private OutdatedTasks() {}

    static boolean isOutdated(TickDraft draft, Service service, Task task) {
        if (task.version().equals(service.version())) {
            return false;
        }
        var desired = draft.spec(service);
        var actual = draft.spec(task);
        // The scheduler places a task by its own spec, so one that still waits for a node must not keep the old
        // placement.
        return !desired.keepsTasksOf(actual)
                || (task.node().isEmpty() && !desired.placement().equals(actual.placement()))
                || (!desired.placement().constraints().equals(actual.placement().constraints())
                        && violatesConstraints(draft, service, task));
    }

    /** Whether the task is on a node that the service's constraints rule out. */
    static boolean violatesConstraints(TickDraft draft, Service service, Task task) {
        return task.node()
                .flatMap(id -> draft.state().nodes().get(id))
                .map(node -> !Constraints.match(draft.spec(service).placement().constraints(), node))
                .orElse(false);
    }
}
