package io.stackctl.rollout;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.schedule.Place;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How far a slot can be relied on, judged from its tasks alone.
 *
 * @param task the task that decides the state
 * @param until when the state changes if nothing happens
 */
public record SlotAvailability(Place place, State state, Task task, Optional<Instant> until) {
    public enum State {
        /** Nothing runs or is about to, for a reason that casts no doubt on the spec. */
        ABSENT,
        STARTING,
        /** The task serves, but not yet for the monitor period. */
        MONITORED,
        PROVEN,
        /** The task has crashed and not recovered, is unhealthy, or has missed its progress deadline. */
        FAILING
    }

    /** Whether the scheduler has tried to place the task, and found no node. */
    public static boolean lacksNode(Task task) {
        return task.alive()
                && task.node().isEmpty()
                && (task.waitsFor(WaitReason.Unschedulable.class)
                        || task.volumeWait().isPresent());
    }

    static SlotAvailability of(ServiceSpec spec, Place place, Predicate<NodeId> lost, Instant now) {
        Task newest = place.newest();
        if (SlotHealth.crashed(spec, newest) && newest.node().filter(lost).isEmpty()) {
            if (!place.isOccupied()) {
                return new SlotAvailability(place, State.FAILING, newest, Optional.empty());
            }
            // A replacement that has used up its restarts beside the old task is tried again later.
            Instant retryAt = newest.status().at().plus(spec.pace().progressDeadline());
            if (now.isBefore(retryAt)) {
                return new SlotAvailability(place, State.FAILING, newest, Optional.of(retryAt));
            }
        }
        for (Task task : place.occupants().reversed()) {
            if (task.alive() && !lacksNode(task) && task.node().filter(lost).isEmpty() && !task.awaitsNextRun(now)) {
                return task.serving() instanceof Serving.In
                        ? ofServing(spec, place, task, now)
                        : ofStarting(spec, place, task, now);
            }
        }
        return new SlotAvailability(place, State.ABSENT, newest, Optional.empty());
    }

    private static SlotAvailability ofServing(ServiceSpec spec, Place place, Task task, Instant now) {
        Optional<Duration> probation = SlotHealth.probation(spec, place, task);
        Instant provenAt = task.status()
                .runningSince()
                .orElse(task.createdAt())
                .plus(probation.orElse(spec.update().monitor()));
        if (!now.isBefore(provenAt)) {
            return new SlotAvailability(place, State.PROVEN, task, Optional.empty());
        }
        return new SlotAvailability(
                place, probation.isPresent() ? State.FAILING : State.MONITORED, task, Optional.of(provenAt));
    }

    private static SlotAvailability ofStarting(ServiceSpec spec, Place place, Task task, Instant now) {
        Instant deadline = Collections.max(List.of(
                        task.createdAt(), task.notBefore(), task.status().at()))
                .plus(spec.pace().progressDeadline());
        if (task.status().unhealthy() || SlotHealth.isOnProbation(spec, place, task, now) || !now.isBefore(deadline)) {
            return new SlotAvailability(place, State.FAILING, task, Optional.empty());
        }
        return new SlotAvailability(place, State.STARTING, task, Optional.of(deadline));
    }

    /** Whether an older task still fills the slot. */
    boolean keepsOldTask() {
        return place.isOccupied() && !place.occupants().getFirst().id().equals(task.id());
    }

    /** The task that shows why the slot fails: its last crash, if the history has it. */
    Task failure() {
        boolean restarted = task.alive() && SlotHealth.restarts(task) > 0;
        return restarted ? SlotHealth.previousExit(place, task).orElse(task) : task;
    }
}
