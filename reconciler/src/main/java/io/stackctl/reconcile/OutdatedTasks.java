package io.stackctl.reconcile;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.SlotUpdates;

/** Decides whether a task must be replaced to match its service's spec. */
final class OutdatedTasks {
    private OutdatedTasks() {}

    static boolean isOutdated(TickDraft draft, Service service, Task task) {
        return !task.version().equals(service.version())
                && SlotUpdates.isOutdated(draft.state(), draft.spec(service), task);
    }
}
