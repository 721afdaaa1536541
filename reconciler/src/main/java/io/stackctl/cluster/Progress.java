package io.stackctl.cluster;

import java.time.Instant;
import java.util.Optional;

/** The state of a service's rollout. The updater keeps all of its state here or on the tasks, none in memory. */
public sealed interface Progress {
    /** No rollout is in progress. Current and new tasks use the service's spec version. */
    record Settled() implements Progress {}

    /**
     * Slots are being updated to the service's spec version.
     *
     * @param born the position in the Raft log at which the rollout began; tasks created earlier do not count toward
     *     this rollout
     * @param slots the number of slots that the rollout covers, for the failure ratio
     * @param why the reason for a rollback; empty for any other rollout
     */
    record Rolling(Direction direction, Instant startedAt, Birth born, int slots, Optional<String> why)
            implements Progress {
        /**
         * Continues this rollout after a change that replaces no task, such as scaling. The tasks that it already
         * created are still monitored, still count against the update parallelism, and still count if they fail.
         */
        public Rolling goingOn(int slotCount) {
            return new Rolling(Direction.FORWARD, startedAt, born, slotCount, Optional.empty());
        }
    }

    /**
     * The rollout changes nothing until the user acts.
     *
     * @param asked true if the user paused it, false if too many slots failed
     */
    record Paused(Direction direction, String why, Instant at, boolean asked) implements Progress {
        /** Creates a pause caused by a failure. */
        public Paused(Direction direction, String why, Instant at) {
            this(direction, why, at, false);
        }
    }

    /** The previous spec was restored, because the rollout failed or a user requested it. */
    record RolledBack(String why, Instant at) implements Progress {
        /**
         * The suffix of the reason when a user requested the rollback. Reasons are stored, so this text must not
         * change.
         */
        public static final String ON_REQUEST = " on request";

        /** Whether the rollout failed. */
        public boolean failed() {
            return !why.endsWith(ON_REQUEST);
        }
    }

    /** Toward a new spec, or back to the previous spec. */
    enum Direction {
        FORWARD,
        BACK
    }

    Progress SETTLED = new Settled();
}
