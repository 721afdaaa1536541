package io.stackctl.reconcile;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import java.util.Optional;

/**
 * Finds the crash of an unfinished update in a slot that was removed since, by scaling down or by draining a global
 * task's node. The reaper keeps that task, so that a retry still knows that the spec fails.
 */
final class RemovedFailure {
    private RemovedFailure() {}

    static Optional<Task> of(TickDraft draft, Service service) {
        boolean unfinished =
                service.progress() instanceof Progress.Rolling || service.progress() instanceof Progress.Paused;
        if (!unfinished || service.stopped()) {
            return Optional.empty();
        }
        for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
            Optional<Task> crash = slotTasks.inUse() ? Optional.empty() : unrecoveredCrash(draft, service, slotTasks);
            if (crash.isPresent() && onlyEarlierSpecsServe(draft, service, crash.get())) {
                return crash;
            }
        }
        return Optional.empty();
    }

    private static Optional<Task> unrecoveredCrash(TickDraft draft, Service service, SlotTasks slotTasks) {
        ServiceSpec spec = draft.spec(service);
        return SlotHealth.unrecoveredCrash(spec, slotTasks, slotTasks.newest(), draft.now())
                .filter(crash -> !crash.alive() && !OutdatedTasks.isOutdated(draft, service, crash));
    }

    /** A crash from before the serving tasks' spec is history, and must not block a rollback. */
    private static boolean onlyEarlierSpecsServe(TickDraft draft, Service service, Task crash) {
        boolean anyServes = false;
        for (Task task : draft.state().tasks().of(service.id())) {
            if (!Replacement.isServing(draft, task)) {
                continue;
            }
            if (task.version().compareTo(crash.version()) > 0 || !OutdatedTasks.isOutdated(draft, service, task)) {
                return false;
            }
            anyServes = true;
        }
        return anyServes;
    }
}
