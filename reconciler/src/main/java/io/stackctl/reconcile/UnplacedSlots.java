package io.stackctl.reconcile;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.reconcile.SlotRolloutState.Stage;
import io.stackctl.rollout.SlotAvailability;
import io.stackctl.rollout.SlotAvailability.Role;
import io.stackctl.rollout.SlotAvailability.State;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.Thresholds;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeMount;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Decides how long a rollout waits for the slots whose new task has no node. They wait while the others are updated. */
final class UnplacedSlots {

    private final TickDraft draft;
    private final Service service;
    private final boolean othersInProgress;

    /** When the last updated slot gave up its share of the parallelism; empty if no slot has been updated. */
    private final Optional<Instant> lastProgress;

    private UnplacedSlots(TickDraft draft, Service service, Progress.Rolling rolling, List<SlotRolloutState> slots) {
        this.draft = draft;
        this.service = service;
        this.othersInProgress = slots.stream().anyMatch(SlotRolloutState::usesParallelism);
        Duration delay = RolloutMonitor.policy(draft, service, rolling).delay();
        this.lastProgress = slots.stream()
                .map(slot -> slot.slotTasks().newest())
                .filter(task -> SlotHealth.restarts(task) == 0 && !OutdatedTasks.isOutdated(draft, service, task))
                .flatMap(task -> task.status().runningSince().stream())
                .max(Comparator.naturalOrder())
                .map(since -> since.isAfter(rolling.startedAt()) ? since.plus(delay) : rolling.startedAt());
    }

    static List<SlotRolloutState> classify(
            TickDraft draft, Service service, Progress.Rolling rolling, List<SlotRolloutState> slots) {
        if (!SlotHealth.isLongRunning(draft.spec(service)) || slots.stream().noneMatch(SlotRolloutState::lacksNode)) {
            return slots;
        }
        var unplaced = new UnplacedSlots(draft, service, rolling, slots);
        return slots.stream().map(unplaced::classify).toList();
    }

    private SlotRolloutState classify(SlotRolloutState slot) {
        SlotTasks slotTasks = slot.slotTasks();
        Task task = slotTasks.newest();
        if (!slot.lacksNode() || !slot.isUpdated() || SlotHealth.restarts(task) > 0) {
            return slot;
        }
        if (Replacement.hasServingTask(draft, slotTasks)
                && !OutdatedTasks.isOutdated(
                        draft, service, slotTasks.occupants().getFirst())) {
            // The slot has the spec, and only waits to move.
            return new SlotRolloutState(SlotAvailability.outdated(slotTasks), Stage.LEFT_OUT, Optional.empty());
        }
        boolean unrelatedToSpec = slot.wasAlreadyBroken()
                || Replacement.isOnDrainedNode(draft, slotTasks)
                || LostSlots.hasLostItsTask(draft, slotTasks);
        boolean specIsBlameless = (unrelatedToSpec && lastProgress.isPresent()) || wasAlreadyStranded(slotTasks);
        if (specIsBlameless && needsOperator(task) && hasWaited(task, Thresholds.BLOCKED_GRACE)) {
            // A spec that has run nowhere still gets the failure action.
            Role role = lastProgress.isPresent() ? Role.ALREADY_BROKEN : Role.CURRENT;
            return new SlotRolloutState(
                    slot.availability().with(State.ABSENT).with(role), Stage.FAILED_FOR_GOOD, Optional.empty());
        }
        if (Replacement.hasServingTask(draft, slotTasks)
                && (slot.stage() == Stage.IN_WORK
                        || !hasWaited(task, draft.spec(service).timings().progressDeadline()))) {
            return new SlotRolloutState(
                    slot.availability().with(State.STARTING).with(Role.CURRENT), Stage.IN_WORK, Optional.empty());
        }
        return slot;
    }

    /** Whether the slot's old task must leave its node, and the previous spec would find no other node either. */
    private boolean wasAlreadyStranded(SlotTasks slotTasks) {
        Task old = slotTasks.occupants().getFirst();
        if (!Replacement.isServing(draft, old)) {
            return false;
        }
        ServiceSpec spec = draft.spec(service);
        ServiceSpec previous = service.previous()
                .flatMap(version -> draft.state().specs().get(new SpecKey(service.id(), version)))
                .orElse(draft.spec(old));
        boolean excluded = old.node()
                .flatMap(draft.state().nodes()::get)
                .filter(node -> !Constraints.match(spec.placement().constraints(), node))
                .isPresent();
        return (excluded || Replacement.isOnDrainedNode(draft, slotTasks))
                && spec.placement().equals(previous.placement())
                && spec.resources().reservation().equals(previous.resources().reservation())
                && spec.container().mounts().equals(previous.container().mounts())
                && spec.ports().equals(previous.ports());
    }

    private boolean hasWaited(Task task, Duration time) {
        Instant since = lastProgress.filter(task.createdAt()::isBefore).orElse(task.createdAt());
        return !othersInProgress && SlotRolloutStates.hasPassed(draft, service, since.plus(time));
    }

    /** A move, a restore or a standby can end the wait for a volume by itself. */
    private boolean needsOperator(Task task) {
        if (!task.waitsFor(WaitReason.Volume.class)) {
            return task.waitsFor(WaitReason.Unschedulable.class);
        }
        return VolumeMount.of(draft.spec(task), task.slot()).stream()
                .flatMap(mount -> draft.state().volumes().get(mount.name()).stream())
                .noneMatch(volume ->
                        volume.hasTransferOrRestore() || volume.standby().isPresent());
    }
}
