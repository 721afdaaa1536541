package io.stackctl.reconcile;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.rollout.SlotAvailability;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.WrittenStorage;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the replicas that a scale-down removes in service while a rollout could stop all the others at once. They are
 * never updated, and leave when a new task has proven itself or needs their room.
 */
final class SurplusReplicas {
    private final TickDraft draft;
    private final Service service;
    private final ServiceSpec spec;
    private final Slots slots;
    private final Rollout policy;

    SurplusReplicas(TickDraft draft, Service service, Slots slots, Rollout policy) {
        this.draft = draft;
        this.service = service;
        this.spec = draft.spec(service);
        this.slots = slots;
        this.policy = policy;
    }

    /** The service's slots without its surplus replicas. */
    static List<SlotTasks> otherSlots(TickDraft draft, Service service) {
        List<SlotTasks> tasksBySlot = draft.slotIndex(service).tasksBySlot();
        ServiceSpec spec = draft.spec(service);
        boolean mayHaveSurplus = Slots.isUpdating(service)
                && spec.mode() instanceof Mode.Replicated(int replicas)
                && tasksBySlot.size() > replicas;
        return mayHaveSurplus
                ? Slots.current(service, spec, tasksBySlot, draft.state().nodes())
                        .kept()
                : tasksBySlot;
    }

    /** Which of the surplus slots stay. Each of those in {@code serving} has one task. */
    List<SlotTasks> retained(List<SlotTasks> serving) {
        // A parallelism of 0 asks for all old tasks to stop together.
        if (!Slots.isUpdating(service) || !SlotHealth.isLongRunning(spec) || policy.parallelism() == 0) {
            return List.of();
        }
        List<SlotTasks> candidates = serving.stream()
                .filter(slotTasks -> canBridgeUpdate(slotTasks.occupants().getFirst()))
                .toList();
        if (candidates.isEmpty() || slots.kept().isEmpty() || keptSlotsStayAvailable()) {
            return List.of();
        }
        // The result also depends on the tasks of other services.
        draft.keepAwake(service);
        // They give way one at a time, because the room of one may be enough.
        return isRoomNeeded() && !isRoomBeingFreed() ? candidates.subList(0, candidates.size() - 1) : candidates;
    }

    private boolean canBridgeUpdate(Task task) {
        return OutdatedTasks.isOutdated(draft, service, task)
                && !Replacement.startsFirst(draft, service, task, policy)
                && !sharesStorageWithOnlyReplica(task);
    }

    /** A single replica that stops first may rely on being the only writer. */
    boolean sharesStorageWithOnlyReplica(Task task) {
        return slots.kept().size() == 1
                && WrittenStorage.of(draft.spec(task), task.slot()).stream()
                        .anyMatch(storage -> storage.isWrittenBy(
                                spec, slots.kept().getFirst().slot()));
    }

    private boolean keptSlotsStayAvailable() {
        int mayStop = service.progress() instanceof Progress.Rolling ? policy.parallelism() : 0;
        return slots.kept().stream().filter(this::servesWithOldTaskOnly).count() > mayStop
                || slots.kept().stream().anyMatch(this::hasProvenNewTask);
    }

    private boolean servesWithOldTaskOnly(SlotTasks slotTasks) {
        return Replacement.hasServingTask(draft, slotTasks)
                && slotTasks.occupants().stream().allMatch(task -> OutdatedTasks.isOutdated(draft, service, task));
    }

    private boolean hasProvenNewTask(SlotTasks slotTasks) {
        for (Task task : slotTasks.occupants()) {
            if (OutdatedTasks.isOutdated(draft, service, task) || !Replacement.isServing(draft, task)) {
                continue;
            }
            SlotAvailability availability = SlotAvailability.ofTask(spec, slotTasks, task, draft.now());
            availability.until().ifPresent(time -> draft.wakeAt(service, time));
            if (availability.state() == SlotAvailability.State.PROVEN
                    && SlotRolloutStates.serves(draft, service, task)) {
                return true;
            }
        }
        return false;
    }

    /** Another service of the stack counts too, because this rollout may be waiting for it. */
    private boolean isRoomNeeded() {
        return slots.kept().stream().map(SlotTasks::newest).anyMatch(SurplusReplicas::lacksRoom)
                || draft.state()
                        .services()
                        .values()
                        .filter(this::isRollingInSameStack)
                        .flatMap(other -> draft.state().tasks().of(other.id()).values())
                        .anyMatch(SurplusReplicas::lacksRoom);
    }

    private boolean isRollingInSameStack(Service other) {
        return other.stack().isPresent()
                && other.stack().equals(service.stack())
                && other.progress() instanceof Progress.Rolling;
    }

    private static boolean lacksRoom(Task task) {
        return task.alive()
                && task.occupiesSlot()
                && (task.waitsFor(WaitReason.Unschedulable.class)
                        || task.waitsFor(WaitReason.Network.class)
                        || task.waitsFor(WaitReason.Storage.class)
                        || task.volumeWait().isPresent());
    }

    /**
     * An ended task counts until it is deleted, which gives the scheduler one tick to use its room. A task that is kept as
     * the evidence of a failure is not deleted.
     */
    private boolean isRoomBeingFreed() {
        Optional<Task> evidence = RemovedFailure.of(draft, service);
        return slots.surplus().stream()
                .filter(slotTasks -> !slotTasks.inUse())
                .flatMap(slotTasks -> slotTasks.tasks().stream())
                .anyMatch(task -> !draft.isLost(task.node()) && !evidence.equals(Optional.of(task)));
    }
}
