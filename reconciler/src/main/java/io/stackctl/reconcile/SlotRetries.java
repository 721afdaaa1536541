package io.stackctl.reconcile;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.Optional;

/** Gives the slots that have already failed with a rollout's spec a prompt attempt, which shows whether it works now. */
final class SlotRetries {
    private SlotRetries() {}

    static void run(TickDraft draft, Service service, Progress.Rolling rolling) {
        ServiceSpec spec = draft.spec(service);
        for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
            Task last = slotTasks.newest();
            if (SlotUpdates.needsRetry(draft.state(), spec, rolling, slotTasks)) {
                Attempts before = last.attempts();
                Attempts next = last.phase().failure()
                        ? new Attempts(before.total() + 1, before.consecutive() + 1, 0, before.recent())
                        : before.early(0);
                draft.put(TaskFactory.create(
                        draft,
                        service,
                        slotTasks.slot(),
                        Optional.of(last.id()),
                        BrokenSlots.attemptsAfter(slotTasks, last, next)));
            } else if (isBackingOff(draft, last) && SlotHealth.isKeptRunning(spec)) {
                skipBackoff(draft, service, rolling, last);
            }
        }
    }

    private static boolean isBackingOff(TickDraft draft, Task task) {
        return task.attempts().consecutive() > Limits.RESTARTS_AT_POLICY_DELAY
                && task.occupiesSlot()
                && draft.now().isBefore(task.notBefore());
    }

    /** The restart policy's own delay still applies, and so does the backoff once the slot has failed in this rollout. */
    private static void skipBackoff(TickDraft draft, Service service, Progress.Rolling rolling, Task task) {
        boolean failedInThisRollout =
                task.attempts().early() > 0 && RolloutMonitor.createdByRollout(draft, service, rolling, task);
        Instant due = task.createdAt().plus(draft.spec(service).restart().delay());
        if (!failedInThisRollout && !OutdatedTasks.isOutdated(draft, service, task) && due.isBefore(task.notBefore())) {
            draft.put(task.dueFrom(due));
        }
    }
}
