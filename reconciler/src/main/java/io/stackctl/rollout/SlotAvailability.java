package io.stackctl.rollout;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.schedule.Place;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How far a slot can be relied on. The {@link ReplacementBudget} and the {@link ServiceVerdict} are computed from these.
 *
 * @param task the task that decides the state
 * @param until when the state changes if nothing happens
 */
public record SlotAvailability(Place place, State state, Role role, Task task, Optional<Instant> until) {
    /** What the slot's state shows about the service's spec. */
    public enum Role {
        CURRENT,
        /** Nothing: a rollout has yet to replace its task. */
        OUTDATED,
        /** Its failures show nothing, because they began under an earlier spec. */
        ALREADY_BROKEN
    }

    public enum State {
        /** Nothing runs or is about to, for a reason that casts no doubt on the spec. */
        ABSENT,
        STARTING,
        /** The task serves, but not yet for the monitor period. */
        MONITORED,
        /** The task serves, but has not yet outlived the crashes of the spec that it replaces. */
        ON_TRIAL,
        PROVEN,
        /** The task has crashed and not recovered, has become unhealthy, or has missed its progress deadline. */
        FAILING
    }

    private SlotAvailability(Place place, State state, Task task, Optional<Instant> until) {
        this(place, state, SlotHealth.wasAlreadyBroken(place, task) ? Role.ALREADY_BROKEN : Role.CURRENT, task, until);
    }

    /** Whether the scheduler has tried to place the task, and found no node. */
    public static boolean lacksNode(Task task) {
        return task.alive()
                && task.node().isEmpty()
                && (task.waitsFor(WaitReason.Unschedulable.class)
                        || task.volumeWait().isPresent());
    }

    /** Judges the slot by its newest task that can run. */
    static SlotAvailability of(ServiceSpec spec, Place place, Predicate<NodeId> lost, Instant now) {
        Task newest = place.newest();
        if (SlotHealth.crashed(spec, newest) && newest.node().filter(lost).isEmpty()) {
            if (!place.isOccupied()) {
                return ofTask(spec, place, newest, now);
            }
            // A replacement that has used up its restarts beside the old task is tried again later.
            Instant retryAt = newest.status().at().plus(spec.pace().progressDeadline());
            if (now.isBefore(retryAt)) {
                return new SlotAvailability(place, State.FAILING, newest, Optional.of(retryAt));
            }
        }
        for (Task task : place.occupants().reversed()) {
            if (task.alive() && !lacksNode(task) && task.node().filter(lost).isEmpty() && !task.awaitsNextRun(now)) {
                return ofTask(spec, place, task, now);
            }
        }
        return new SlotAvailability(place, State.ABSENT, newest, Optional.empty());
    }

    public static SlotAvailability ofTask(ServiceSpec spec, Place place, Task task, Instant now) {
        if (!task.alive() || !task.occupiesSlot()) {
            return new SlotAvailability(
                    place, SlotHealth.crashed(spec, task) ? State.FAILING : State.ABSENT, task, Optional.empty());
        }
        return task.serving() instanceof Serving.In
                ? ofServing(spec, place, task, now)
                : ofStarting(spec, place, task, now);
    }

    public static SlotAvailability outdated(Place place) {
        return new SlotAvailability(place, State.ABSENT, Role.OUTDATED, place.newest(), Optional.empty());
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
        if (isStuck(spec, place, task, now) || SlotHealth.isOnProbation(spec, place, task, now)) {
            return new SlotAvailability(place, State.FAILING, task, Optional.empty());
        }
        return new SlotAvailability(place, State.STARTING, task, Optional.of(ProgressDeadline.of(spec, place, task)));
    }

    /** For a task that does not serve. A project's task may be unhealthy while it starts. */
    static boolean isStuck(ServiceSpec spec, Place place, Task task, Instant now) {
        boolean becameUnhealthy = task.status().unhealthy() && task.phase() == Phase.RUNNING;
        return becameUnhealthy || !now.isBefore(ProgressDeadline.of(spec, place, task));
    }

    public SlotAvailability with(State other) {
        return new SlotAvailability(place, other, role, task, until);
    }

    public SlotAvailability with(Role other) {
        return new SlotAvailability(place, state, other, task, until);
    }

    public boolean countsAsFailure() {
        return state == State.FAILING && role == Role.CURRENT;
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
