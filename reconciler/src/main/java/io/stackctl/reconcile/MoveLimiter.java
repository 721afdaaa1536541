package io.stackctl.reconcile;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.Place;
import java.util.OptionalInt;

/**
 * Limits how many tasks of a service move at the same time off nodes that still serve traffic, such as drained nodes.
 * The limit is the update parallelism. Tasks that are not serving, and tasks on lost nodes, do not count.
 */
final class MoveLimiter {
    private final TickDraft draft;
    private final Service service;
    private OptionalInt permits = OptionalInt.empty();

    MoveLimiter(TickDraft draft, Service service) {
        this.draft = draft;
        this.service = service;
    }

    /** Whether the task may move now. A serving task counts against the limit. */
    boolean tryAcquire(Task task) {
        // A serving task counts even if some node, such as a new one, has not added it to its load balancer yet,
        // because the other nodes send it traffic.
        if (draft.isLost(task.node()) || !(task.serving() instanceof Serving.In)) {
            return true;
        }
        int remaining = permits.orElseGet(this::availablePermits);
        permits = OptionalInt.of(remaining - 1);
        return remaining > 0;
    }

    private int availablePermits() {
        var spec = draft.spec(service);
        int parallelism = spec.update().parallelism();
        if (parallelism == 0 || spec.mode().job()) {
            return Integer.MAX_VALUE;
        }
        int remaining = parallelism;
        for (var place : draft.slotIndex(service).places()) {
            remaining -= place.slot() instanceof Slot.Replica && isMoving(place) ? 1 : 0;
        }
        return remaining;
    }

    private boolean isMoving(Place place) {
        var staying = place.occupants();
        if (staying.isEmpty()) {
            return false;
        }
        var newest = staying.getLast();
        if (staying.size() > 1) {
            // A replacement that is waiting for a volume does not count, so that it does not block the moves of other
            // slots.
            return !draft.isLost(staying.getFirst().node())
                    && newest.volumeWait().isEmpty();
        }
        // A task that is pending or keeps failing must not block the others.
        return newest.alive()
                && newest.node().isPresent()
                && !draft.isLost(newest.node())
                && SlotHealth.restarts(newest) == 0
                && !isServingOnAllNodes(newest);
    }

    private boolean isServingOnAllNodes(Task task) {
        return task.alive()
                && task.serving() instanceof Serving.In(var since)
                && since.compareTo(draft.appliedEverywhere(service)) <= 0;
    }
}
