package io.stackctl.rollout;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.schedule.SlotTasks;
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
public record SlotAvailability(SlotTasks slotTasks, State state, Role role, Task task, Optional<Instant> until) {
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

    private SlotAvailability(SlotTasks slotTasks, State state, Task task, Optional<Instant> until) {
        this(
                slotTasks,
                state,
                SlotHealth.wasAlreadyBroken(slotTasks, task) ? Role.ALREADY_BROKEN : Role.CURRENT,
                task,
                until);
    }

    /** Whether the scheduler has tried to place the task, and found no node. */
    public static boolean lacksNode(Task task) {
        return task.alive()
                && task.node().isEmpty()
                && (task.waitsFor(WaitReason.Unschedulable.class)
                        || task.volumeWait().isPresent());
    }

    /** Judges the slot by its newest task that can run. */
    static SlotAvailability of(ServiceSpec spec, SlotTasks slotTasks, Predicate<NodeId> lost, Instant now) {
        Task newest = slotTasks.newest();
        if (SlotHealth.crashed(spec, slotTasks, newest)
                && newest.node().filter(lost).isEmpty()) {
            if (!slotTasks.isOccupied()) {
                return ofTask(spec, slotTasks, newest, now);
            }
            // A replacement that has used up its restarts beside the old task is tried again later.
            Instant retryAt = newest.status().at().plus(spec.timings().progressDeadline());
            if (now.isBefore(retryAt)) {
                return new SlotAvailability(slotTasks, State.FAILING, newest, Optional.of(retryAt));
            }
        }
        for (Task task : slotTasks.occupants().reversed()) {
            if (task.alive() && !lacksNode(task) && task.node().filter(lost).isEmpty() && !task.awaitsNextRun(now)) {
                return ofTask(spec, slotTasks, task, now);
            }
        }
        return new SlotAvailability(slotTasks, State.ABSENT, newest, Optional.empty());
    }

    public static SlotAvailability ofTask(ServiceSpec spec, SlotTasks slotTasks, Task task, Instant now) {
        if (!task.alive() || !task.occupiesSlot()) {
            return new SlotAvailability(
                    slotTasks,
                    SlotHealth.crashed(spec, slotTasks, task) ? State.FAILING : State.ABSENT,
                    task,
                    Optional.empty());
        }
        return task.isHealthyInRotation()
                ? ofServing(spec, slotTasks, task, now)
                : ofStarting(spec, slotTasks, task, now);
    }

    public static SlotAvailability outdated(SlotTasks slotTasks) {
        return new SlotAvailability(slotTasks, State.ABSENT, Role.OUTDATED, slotTasks.newest(), Optional.empty());
    }

    private static SlotAvailability ofServing(ServiceSpec spec, SlotTasks slotTasks, Task task, Instant now) {
        Optional<Duration> probation = SlotHealth.probation(spec, slotTasks, task);
        Instant provenAt = task.status()
                .runningSince()
                .orElse(task.createdAt())
                .plus(probation.orElse(spec.update().monitor()));
        if (!now.isBefore(provenAt)) {
            return new SlotAvailability(slotTasks, State.PROVEN, task, Optional.empty());
        }
        return new SlotAvailability(
                slotTasks, probation.isPresent() ? State.FAILING : State.MONITORED, task, Optional.of(provenAt));
    }

    private static SlotAvailability ofStarting(ServiceSpec spec, SlotTasks slotTasks, Task task, Instant now) {
        if (isStuck(spec, slotTasks, task, now) || SlotHealth.isOnProbation(spec, slotTasks, task, now)) {
            return new SlotAvailability(slotTasks, State.FAILING, task, Optional.empty());
        }
        return new SlotAvailability(
                slotTasks, State.STARTING, task, Optional.of(ProgressDeadline.of(spec, slotTasks, task)));
    }

    /** For a task that does not serve. A project's task may be unhealthy while it starts. */
    static boolean isStuck(ServiceSpec spec, SlotTasks slotTasks, Task task, Instant now) {
        boolean becameUnhealthy = task.status().unhealthy() && task.phase() == Phase.RUNNING;
        return becameUnhealthy || !now.isBefore(ProgressDeadline.of(spec, slotTasks, task));
    }

    public SlotAvailability with(State other) {
        return new SlotAvailability(slotTasks, other, role, task, until);
    }

    public SlotAvailability with(Role other) {
        return new SlotAvailability(slotTasks, state, other, task, until);
    }

    public boolean countsAsFailure() {
        return state == State.FAILING && role == Role.CURRENT;
    }

    /** Whether an older task still fills the slot. */
    boolean keepsOldTask() {
        return slotTasks.isOccupied() && !slotTasks.occupants().getFirst().id().equals(task.id());
    }

    /** The task that shows why the slot fails: its last crash, if the history has it. */
    Task failure() {
        boolean restarted = task.alive() && SlotHealth.restarts(task) > 0;
        return restarted ? SlotHealth.previousExit(slotTasks, task).orElse(task) : task;
    }
}
