package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;

/**
 * Stops a task when another service takes over the storage that it writes. The task's replacement waits, and takes the
 * storage back if the other service fails or is rolled back. A job is left to finish, because a replacement would run
 * it twice.
 */
final class WriterHandover implements Stage {
    @Override
    public void run(TickDraft draft) {
        var writers = new Writers(draft);
        for (var service : draft.services()) {
            if (service.removing() || draft.spec(service).mode().job()) {
                continue;
            }
            for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
                Replacement.suspend(draft, service, slotTasks, task -> {
                    if (task.desired() == Desired.READY || !writers.mayLoseStorage(task)) {
                        return false;
                    }
                    // Examine this service in every tick: the competing task belongs to another service, whose changes
                    // do not trigger an examination of this one.
                    draft.keepAwake(service);
                    return writers.mustYield(task);
                });
            }
        }
    }
}
