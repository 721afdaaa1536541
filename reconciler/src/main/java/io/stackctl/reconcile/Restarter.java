package io.stackctl.reconcile;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.rollout.DrainedServers;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.Retry;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.volume.VolumeMount;
import java.time.Instant;
import java.util.Optional;

/**
 * Finalizes tasks that ended without being asked to stop, and creates another attempt if the restart policy allows it.
 */
final class Restarter implements Stage {
    @Override
    public void run(TickDraft draft) {
        for (var service : draft.services()) {
            if (service.removing()) {
                continue;
            }
            for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
                for (var task : slotTasks.tasks()) {
                    if (!task.alive() && task.occupiesSlot() && !Jobs.succeeded(task)) {
                        replaceEnded(draft, service, slotTasks, task);
                    } else if (RestartRules.awaitsDelay(task, draft.now())) {
                        DelayedRestarts.applyPolicy(draft, service, slotTasks, task);
                    }
                }
            }
        }
    }

    private static void replaceEnded(TickDraft draft, Service service, SlotTasks slotTasks, Task ended) {
        if (IgnoredFailures.appliesTo(draft.state(), service, ended)) {
            draft.put(TaskShutdown.markOutOfService(IgnoredFailures.marked(ended), Desired.SHUTDOWN));
            stopOutdated(draft, service, slotTasks);
            return;
        }
        var shutdown = new Change.PutTask(TaskShutdown.markOutOfService(ended, Desired.SHUTDOWN));
        var next = hasReplacement(slotTasks, ended)
                        || isSuperseded(draft, service, slotTasks, ended)
                        || ScheduledRuns.endsRetries(draft, service, ended)
                ? Optional.<Task>empty()
                : nextAttempt(draft, service, slotTasks, ended);
        if (next.isPresent()) {
            draft.put(shutdown, new Change.PutTask(next.get()));
        } else {
            draft.put(shutdown);
            if (isCompletedRunOnceTask(draft, service, ended)) {
                stopOutdated(draft, service, slotTasks);
            }
        }
    }

    /** Whether a run-once task completed successfully. */
    private static boolean isCompletedRunOnceTask(TickDraft draft, Service service, Task ended) {
        return ended.phase() == Phase.COMPLETE
                && draft.spec(service).restart().condition() == Restart.Condition.NONE
                && !OutdatedTasks.isOutdated(draft, service, ended);
    }

    /**
     * Stops the outdated tasks that the completed task was meant to replace. If they stayed, they would be replaced
     * again and the work would run twice.
     */
    private static void stopOutdated(TickDraft draft, Service service, SlotTasks slotTasks) {
        for (var task : slotTasks.tasks()) {
            if (task.occupiesSlot() && task.alive() && OutdatedTasks.isOutdated(draft, service, task)) {
                draft.put(TaskShutdown.begin(draft, task, Desired.SHUTDOWN));
            }
        }
    }

    /** Whether a replacement for the ended task already exists. */
    private static boolean hasReplacement(SlotTasks slotTasks, Task ended) {
        for (var task : slotTasks.tasks()) {
            if (task.occupiesSlot() && task.alive() && task.creationOrder().compareTo(ended.creationOrder()) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Whether the ended task has an outdated spec and was meant to replace a task that still fills the slot. */
    private static boolean isSuperseded(TickDraft draft, Service service, SlotTasks slotTasks, Task ended) {
        for (var task : slotTasks.tasks()) {
            if (task.occupiesSlot() && task.alive() && !task.id().equals(ended.id())) {
                return OutdatedTasks.isOutdated(draft, service, ended);
            }
        }
        return false;
    }

    private static Optional<Task> nextAttempt(TickDraft draft, Service service, SlotTasks slotTasks, Task ended) {
        // If the ended task had to wait for a predecessor, its successor must wait too.
        Optional<TaskId> after = ended.after().map(_ -> ended.id());
        var attempts = countEarlyFailure(draft, service, slotTasks, ended);
        // Use the service's current restart policy, not that of the task's spec: the policy is updated in place.
        var spec = draft.spec(service);
        if (ended.phase() == Phase.ORPHANED) {
            return returnsAfterInterruption(draft, spec, slotTasks, ended)
                    ? Optional.of(TaskFactory.nextAttempt(
                            draft,
                            service,
                            ended,
                            after,
                            draft.now(),
                            carriedOver(draft, slotTasks, ended).early(attempts.early())))
                    : Optional.empty();
        }
        return Retry.of(spec, slotTasks, ended)
                .map(retry -> TaskFactory.nextAttempt(
                        draft,
                        service,
                        ended,
                        after,
                        retry.notBefore(),
                        BrokenSlots.attemptsAfter(slotTasks, ended, retry.attempts())
                                .early(attempts.early())));
    }

    /** The restart counts for the successor of a task that did not end on its own. */
    static Attempts carriedOver(TickDraft draft, SlotTasks slotTasks, Task task) {
        Instant lastSeen =
                draft.isLost(task.node()) ? draft.lastContact(task.node().orElseThrow()) : draft.now();
        return SlotHealth.carriedOver(draft.spec(task), slotTasks, task, lastSeen);
    }

    /** Whether a task that its host or engine interrupts gets a successor. */
    static boolean returnsAfterInterruption(TickDraft draft, ServiceSpec spec, SlotTasks slotTasks, Task task) {
        return RestartRules.canReschedule(spec.restart(), task)
                || standbyKeepsItRunning(draft, spec, task)
                || isInterruptedServer(draft, spec, slotTasks, task);
    }

    /** The slot's earlier tasks count too, because the host may restart again before the task has begun to listen. */
    static boolean isInterruptedServer(TickDraft draft, ServiceSpec spec, SlotTasks slotTasks, Task task) {
        return DrainedServers.appliesTo(spec)
                && !task.status().processExited()
                && task.node().filter(draft.state().nodes()::contains).isPresent()
                && slotTasks.tasks().stream()
                        .anyMatch(other -> draft.spec(task).keepsTasksOf(draft.spec(other))
                                && DrainedServers.hasServed(draft.spec(other), other));
    }

    /** The lease that a standby adds must not stop a service for good, nor may the loss of its node or engine. */
    private static boolean standbyKeepsItRunning(TickDraft draft, ServiceSpec spec, Task orphan) {
        return SlotHealth.isLongRunning(spec)
                && !VolumeMount.isOneOff(spec)
                && (spec.labels().containsKey(StandbyPolicy.WRITER_LABEL)
                        || StandbyRecords.mountsStandbyVolume(draft, spec, orphan.slot()));
    }

    /**
     * Returns the ended task's attempt counters, with one more early failure if the task failed before it served or
     * within the rollout's monitor period. Resets that count if the current rollout did not create the task.
     */
    private static Attempts countEarlyFailure(TickDraft draft, Service service, SlotTasks slotTasks, Task ended) {
        if (!(service.progress() instanceof Progress.Rolling rolling)) {
            return ended.attempts().early(0);
        }
        int before = ended.creationOrder().compareTo(rolling.startPosition()) < 0
                ? 0
                : ended.attempts().early();
        int increment = RolloutMonitor.endedEarly(draft, service, rolling, slotTasks, ended) ? 1 : 0;
        return ended.attempts().early(before + increment);
    }
}
