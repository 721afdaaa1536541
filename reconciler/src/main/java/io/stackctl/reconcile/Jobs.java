package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;

/** Rules for job tasks, which run to completion. */
final class Jobs {
    private Jobs() {}

    /**
     * Whether a job task completed successfully. Its desired state stays COMPLETE, so it fills its slot permanently.
     */
    static boolean succeeded(Task task) {
        return task.desired() == Desired.COMPLETE && task.phase() == Phase.COMPLETE;
    }

    /** Removes the tasks of the previous run, because a new spec starts a new run. */
    static void removePreviousRun(TickDraft draft, Service service) {
        for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
            if (slotTasks.tasks().stream().allMatch(task -> OutdatedTasks.isOutdated(draft, service, task))) {
                Replicator.clearSlot(draft, slotTasks);
            }
        }
    }
}
