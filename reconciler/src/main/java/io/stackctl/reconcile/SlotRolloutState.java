package io.stackctl.reconcile;

import io.stackctl.cluster.Task;
import io.stackctl.rollout.SlotAvailability;
import io.stackctl.schedule.Place;
import java.util.Optional;

/**
 * The rollout state of one slot.
 *
 * @param failure the failed task, if the slot counts as failed
 * @param evidence what the slot shows about the spec being rolled out
 */
record SlotRolloutState(Place place, Stage stage, Optional<Task> failure, Evidence evidence) {
    SlotRolloutState(Place place, Stage stage, Optional<Task> failure) {
        this(place, stage, failure, Evidence.NONE);
    }

    boolean isUpdated() {
        return stage != Stage.OUTDATED && stage != Stage.LEFT_OUT;
    }

    boolean lacksNode() {
        return place.newest().occupiesSlot() && SlotAvailability.lacksNode(place.newest());
    }

    /** A replacement without a node gives way to the other slots, and passes the gate again before it gets one. */
    boolean usesParallelism() {
        return stage == Stage.IN_WORK && !(lacksNode() && place.occupants().size() > 1);
    }

    enum Evidence {
        /** Nothing speaks against the spec. */
        NONE,
        /** The spec has crashed in the slot or did not come up before this rollout, and has not recovered. */
        SUSPECT,
        /** The slot was already broken under an earlier spec. */
        UNRELATED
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
