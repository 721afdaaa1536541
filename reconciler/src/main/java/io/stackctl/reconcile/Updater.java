package io.stackctl.reconcile;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.schedule.SlotTasks;
import java.util.ArrayList;

/**
 * Performs rolling updates: moves a service's slots to its spec a few at a time, monitors the new tasks, and pauses or
 * rolls back when too many fail. All state between ticks is in the service's progress and on its tasks.
 */
final class Updater implements Stage {
    @Override
    public void run(TickDraft draft) {
        var order = new StartOrder(draft);
        for (Service service : draft.services()) {
            if (service.removing()) {
                continue;
            }
            if (draft.spec(service).schedule().isPresent()) {
                // Past and current runs are left alone. The next run uses the new spec.
                RolloutOutcome.completeImmediately(draft, service).ifPresent(draft::put);
                continue;
            }
            switch (service.progress()) {
                case Progress.Rolling rolling -> RolloutStep.run(draft, order, service, rolling);
                case Progress.Settled _, Progress.RolledBack _ -> updateSkippedSlots(draft, service);
                case Progress.Paused paused -> RollbackRecovery.run(draft, service, paused);
            }
            if (service.progress().isUnfinishedRollback()) {
                draft.state().services().get(service.id()).ifPresent(updated -> RollbackTrial.judge(draft, updated));
            }
        }
    }

    /**
     * Whether the replacement has exhausted its restart policy. Another replacement would reset the count and skip the
     * delay.
     */
    private static boolean restartsExhausted(TickDraft draft, Service service, SlotTasks slotTasks) {
        Task newest = slotTasks.newest();
        return newest.phase().failure() && !newest.shouldRun() && !OutdatedTasks.isOutdated(draft, service, newest);
    }

    /** Updates the slots that a rollout had to skip, such as those on a node that was paused at the time. */
    private static void updateSkippedSlots(TickDraft draft, Service service) {
        var outdated = new ArrayList<SlotTasks>();
        for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
            if (awaitsUpdate(draft, service, slotTasks)) {
                outdated.add(slotTasks);
            }
        }
        if (!outdated.isEmpty() && !draft.spec(service).mode().job()) {
            int limit = new ReplacementGate(draft, service).updatable(outdated);
            RolloutStep.replaceBrokenFirst(draft, service, draft.spec(service).update(), outdated, limit);
        }
    }

    private static boolean awaitsUpdate(TickDraft draft, Service service, SlotTasks slotTasks) {
        return slotTasks.isOccupied()
                && slotTasks.occupants().stream().allMatch(task -> OutdatedTasks.isOutdated(draft, service, task))
                && SlotUpdates.isReplaceable(draft.state(), slotTasks)
                && !Replacement.isOnExcludedNode(draft, service, slotTasks)
                && !restartsExhausted(draft, service, slotTasks);
    }
}
