package io.stackctl.reconcile;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.rollout.ProgressDeadline;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.text.BriefDuration;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the loss of a node from counting against a release. */
final class LostSlots {
    private LostSlots() {}

    /**
     * Whether this is a global service's slot on a lost node, and the service has a slot elsewhere. Without one, skipping
     * it would complete a rollout that has shown nothing.
     */
    static boolean canWaitForNode(TickDraft draft, Service service, SlotTasks slotTasks) {
        return isBoundToLostNode(draft, slotTasks)
                && reachableSlots(draft, service).findAny().isPresent();
    }

    /** Whether the rollout skips a slot that already has its new task. A canary is skipped only if there is another. */
    static boolean isSkipped(TickDraft draft, Service service, SlotTasks slotTasks) {
        return canWaitForNode(draft, service, slotTasks)
                && (service.canary().isEmpty()
                        || reachableSlots(draft, service)
                                .anyMatch(other -> SlotUpdates.hasSpec(draft.state(), draft.spec(service), other)));
    }

    /** Whether the slot is down because its task's node is lost. */
    static boolean hasLostItsTask(TickDraft draft, SlotTasks slotTasks) {
        return !Replacement.hasServingTask(draft, slotTasks)
                && slotTasks.tasks().stream().anyMatch(task -> task.alive() && draft.isLost(task.node()));
    }

    /** Whether a long-running task serves, or a task that runs to completion has ended. */
    static boolean hasDoneItsPart(TickDraft draft, Service service, Task task) {
        return SlotHealth.isLongRunning(draft.spec(service))
                ? SlotRolloutStates.serves(draft, service, task)
                : !task.alive();
    }

    /**
     * Whether a rollout's task stays on a lost node. It may be running there, so its deadline must not cause a rollback.
     * The wait for a pre-deploy command has a {@linkplain #overdueCommand limit}. {@code stackctl run} keeps its deadline,
     * because a client waits for it and nothing is rolled back.
     */
    static boolean awaitsNode(TickDraft draft, Service service, Task task) {
        if (!(service.progress() instanceof Progress.Rolling) || !draft.isLost(task.node())) {
            return false;
        }
        ServiceSpec spec = draft.spec(service);
        boolean cannotMove = task.slot() instanceof Slot.OnNode || !RestartRules.canReschedule(spec.restart(), task);
        return cannotMove
                && task.alive()
                && task.occupiesSlot()
                && !OutdatedTasks.isOutdated(draft, service, task)
                && (service.preDeploy() || RunOnce.source(spec).isEmpty());
    }

    /**
     * Why a pre-deploy job fails although its task has not ended: its node has been down for the whole progress deadline.
     * The wait needs a limit, because it keeps every other deploy of the stack waiting too.
     */
    static Optional<RolloutCause> overdueCommand(TickDraft draft, Service service) {
        if (!service.preDeploy()) {
            return Optional.empty();
        }
        ServiceSpec spec = draft.spec(service);
        return draft.state()
                .tasks()
                .of(service.id())
                .values()
                .filter(task -> awaitsNode(draft, service, task))
                .flatMap(task -> task.node().flatMap(draft.state().nodes()::get).stream())
                .filter(node ->
                        SlotRolloutStates.hasPassed(draft, service, ProgressDeadline.forLostCommand(spec, node)))
                .findFirst()
                .map(node -> new RolloutCause.Unrecognized(
                        "the outcome of the command is unknown, because node %s stayed down for the x-progress-deadline of %s"
                                .formatted(
                                        node.description().hostname(),
                                        BriefDuration.of(spec.timings().progressDeadline())),
                        /* isRequested= */ false));
    }

    /**
     * Records on the task that it waits for its node, and restarts its progress deadline when the node is back. Returns
     * whether the task waited or still waits.
     */
    static boolean recordWait(TickDraft draft, Service service, Task task) {
        if (awaitsNode(draft, service, task)) {
            draft.putWaitReason(task, new WaitReason.NodeDown());
            return true;
        }
        if (!task.waitsFor(WaitReason.NodeDown.class)) {
            return false;
        }
        Task released = task.withoutWaitReason();
        boolean wasDue = task.alive() && task.notBefore().isBefore(draft.now());
        draft.put(wasDue ? released.dueFrom(draft.now()) : released);
        return true;
    }

    private static Stream<SlotTasks> reachableSlots(TickDraft draft, Service service) {
        return draft.slotIndex(service).tasksBySlot().stream()
                .filter(slotTasks -> slotTasks.inUse()
                        && SlotUpdates.isReplaceable(draft.state(), slotTasks)
                        && !Replacement.isOnExcludedNode(draft, service, slotTasks));
    }

    private static boolean isBoundToLostNode(TickDraft draft, SlotTasks slotTasks) {
        return slotTasks.slot() instanceof Slot.OnNode(var node) && draft.isLost(Optional.of(node));
    }
}
