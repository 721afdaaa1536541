package io.stackctl.reconcile;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Recognizes slots that are unavailable for a reason other than the spec being rolled out, such as a lost node or
 * damaged data. They neither fail nor hold up the update of the other slots.
 */
final class BrokenSlots {
    /**
     * The restart history of a task that replaces a broken one. The slot's run of failures began under an earlier spec, so
     * it stays longer than the restart count until a task has run long enough to reset it.
     */
    private static final Attempts ALREADY_FAILING = new Attempts(0, 1, 0, List.of());

    /** A start counts as stalled after twice the time that a healthy task needed, plus this margin. */
    private static final Duration STALL_MARGIN = Duration.ofSeconds(10);

    private final TickDraft draft;
    private final Service service;
    private Optional<List<Task>> healthy = Optional.empty();

    /** An instance is valid for one step of a rollout. */
    BrokenSlots(TickDraft draft, Service service) {
        this.draft = draft;
        this.service = service;
    }

    /** Corrects the restart history of the ended task's successor, if the slot has now failed in a new way. */
    static Attempts attemptsAfter(SlotTasks slotTasks, Task ended, Attempts next) {
        if (!SlotHealth.inheritsFailures(next) || SlotHealth.wasAlreadyBroken(slotTasks, ended)) {
            return next;
        }
        return new Attempts(next.total(), next.total(), next.early(), next.recent());
    }

    /** The restart history for the task that updates the slot. */
    Attempts attemptsOfReplacement(SlotTasks slotTasks) {
        return isBroken(slotTasks) ? ALREADY_FAILING : Attempts.NONE;
    }

    /** Whether the task that an update replaces in the slot is broken at this moment. */
    boolean isBroken(SlotTasks slotTasks) {
        Task old = slotTasks.isOccupied() ? slotTasks.occupants().getFirst() : slotTasks.newest();
        if (isHealthy(slotTasks, old) || !SlotHealth.isLongRunning(draft.spec(service))) {
            return false;
        }
        return SlotHealth.wasAlreadyBroken(slotTasks, old) || failsAlone(slotTasks, old);
    }

    /** Whether the task does not work although its spec works in another slot. */
    private boolean failsAlone(SlotTasks slotTasks, Task task) {
        if (!worksSomewhere(draft.spec(task))) {
            return false;
        }
        return task.phase().failure()
                || SlotHealth.restarts(task) > 1
                || task.status().unhealthy()
                || isBlocked(slotTasks, task)
                || isStalled(task);
    }

    boolean worksSomewhere(ServiceSpec spec) {
        return healthyTasks().stream().anyMatch(task -> spec.keepsTasksOf(draft.spec(task)));
    }

    /** Whether nothing runs in the slot, and its task waits for a node or for its data. */
    boolean isBlocked(SlotTasks slotTasks, Task task) {
        boolean waits = draft.isLost(task.node())
                || task.volumeWait().isPresent()
                || task.waitsFor(WaitReason.Unschedulable.class)
                || task.waitsFor(WaitReason.LeaseHolder.class);
        return waits && !Replacement.hasServingTask(draft, slotTasks);
    }

    /** Whether the task has been starting for much longer than a healthy task needed. */
    boolean isStalled(Task task) {
        if (task.phase() != Phase.STARTING || healthyTasks().isEmpty()) {
            return false;
        }
        Task example = healthyTasks().getFirst();
        Duration usual = Duration.between(
                example.notBefore(), example.status().runningSince().orElse(example.notBefore()));
        return SlotRolloutStates.hasPassed(
                draft, service, task.status().at().plus(usual.multipliedBy(2)).plus(STALL_MARGIN));
    }

    /** One healthy task of each spec version. */
    private List<Task> healthyTasks() {
        if (healthy.isEmpty()) {
            Map<SpecVersion, Task> byVersion = new TreeMap<>();
            for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
                for (Task task : slotTasks.occupants()) {
                    if (!byVersion.containsKey(task.version()) && isHealthy(slotTasks, task)) {
                        byVersion.put(task.version(), task);
                    }
                }
            }
            healthy = Optional.of(List.copyOf(byVersion.values()));
        }
        return healthy.get();
    }

    private boolean isHealthy(SlotTasks slotTasks, Task task) {
        return Replacement.isServing(draft, task) && !RolloutMonitor.isOnProbation(draft, service, slotTasks, task);
    }
}
