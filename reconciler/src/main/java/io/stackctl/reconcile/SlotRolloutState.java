package io.stackctl.reconcile;

import io.stackctl.cluster.Task;
import io.stackctl.rollout.SlotAvailability;
import io.stackctl.rollout.SlotAvailability.Role;
import io.stackctl.schedule.SlotTasks;
import java.util.Optional;

/**
 * How far a rollout has come in one slot.
 *
 * @param failure the failed task, if the slot counts as failed
 */
record SlotRolloutState(SlotAvailability availability, Stage stage, Optional<Task> failure) {
    SlotRolloutState {
        failure = failure.filter(_ -> availability.role() == Role.CURRENT);
    }

    SlotTasks slotTasks() {
        return availability.slotTasks();
    }

    boolean wasAlreadyBroken() {
        return availability.role() == Role.ALREADY_BROKEN;
    }

    boolean isUpdated() {
        return stage != Stage.OUTDATED && stage != Stage.LEFT_OUT;
    }

    boolean lacksNode() {
        return slotTasks().newest().occupiesSlot()
                && SlotAvailability.lacksNode(slotTasks().newest());
    }

    /** A replacement without a node gives way to the other slots, and passes the gate again before it gets one. */
    boolean usesParallelism() {
        return (stage == Stage.IN_WORK
                        && !(lacksNode() && slotTasks().occupants().size() > 1))
                || isStartingSinceEarlierRollout();
    }

    private boolean isStartingSinceEarlierRollout() {
        Task task = availability.task();
        return stage == Stage.WATCHED
                && availability.countsAsFailure()
                && task.after().isPresent()
                && task.node().isPresent()
                && task.attempts().total() == 0
                && task.status().runningSince().isEmpty();
    }

    enum Stage {
        /** The slot has yet to be updated. */
        OUTDATED,
        /** The slot is being updated. */
        IN_WORK,
        /**
         * The slot's new task is serving and is only monitored. Also used for a failed slot, which must not block the
         * others.
         */
        WATCHED,
        /** The slot needs no further work. */
        DONE,
        /** The slot will not serve under this spec: its restarts are exhausted or its progress deadline has passed. */
        FAILED_FOR_GOOD,
        /** The slot cannot be updated now because its node accepts no tasks. It is updated later. */
        LEFT_OUT
    }
}
