package io.stackctl.reconcile;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.schedule.Place;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the loss of a node from counting against a release. */
final class LostSlots {
    private LostSlots() {}

    /**
     * Whether this is a global service's slot on a lost node, and the service has a slot elsewhere. Without one, skipping
     * it would complete a rollout that has shown nothing. A job is never skipped, because its work would be missing.
     */
    static boolean canWaitForNode(TickDraft draft, Service service, Place place) {
        return isBoundToLostNode(draft, place)
                && SlotHealth.isLongRunning(draft.spec(service))
                && reachableSlots(draft, service).findAny().isPresent();
    }

    /** Whether the rollout skips a slot that already has its new task. A canary is skipped only if there is another. */
    static boolean isSkipped(TickDraft draft, Service service, Place place) {
        return canWaitForNode(draft, service, place)
                && (service.canary().isEmpty()
                        || reachableSlots(draft, service)
                                .anyMatch(other -> SlotUpdates.hasSpec(draft.state(), draft.spec(service), other)));
    }

    /** Whether the slot is down because its task's node is lost. */
    static boolean hasLostItsTask(TickDraft draft, Place place) {
        return !Replacement.hasServingTask(draft, place)
                && place.tasks().stream().anyMatch(task -> task.alive() && draft.isLost(task.node()));
    }

    /**
     * The earliest end of the progress deadline, so that the time for which a node was lost does not count. The state has only
     * the time of a node's last change, which is never before its return. Restarts get no more time.
     */
    static Optional<Instant> deadlineAfterReturn(TickDraft draft, Service service, Task task) {
        if (!(task.slot() instanceof Slot.OnNode(var id)) || SlotHealth.restarts(task) > 0) {
            return Optional.empty();
        }
        return draft.state()
                .nodes()
                .get(id)
                .filter(node -> node.status().state() == Node.State.READY)
                .map(Node::updatedAt)
                .filter(task.createdAt()::isBefore)
                .map(changed -> changed.plus(draft.spec(service).pace().progressDeadline()));
    }

    private static Stream<Place> reachableSlots(TickDraft draft, Service service) {
        return draft.slotIndex(service).places().stream()
                .filter(place -> place.inUse()
                        && SlotUpdates.isReplaceable(draft.state(), place)
                        && !Replacement.isOnExcludedNode(draft, service, place));
    }

    private static boolean isBoundToLostNode(TickDraft draft, Place place) {
        return place.slot() instanceof Slot.OnNode(var node) && draft.isLost(Optional.of(node));
    }
}
