package io.stackctl.cluster;

import io.stackctl.cluster.reason.RolloutCause;
import java.time.Instant;
import java.util.Optional;

/** The state of a service's rollout. The updater keeps all of its state here or on the tasks, none in memory. */
public sealed interface Progress extends RollbackPredicates {
    /** No rollout is in progress. Current and new tasks use the service's spec version. */
    record Settled() implements Progress {}

    /**
     * Slots are being updated to the service's spec version.
     *
     * @param startPosition the position in the Raft log at which the rollout began; tasks created earlier do not count
     *     toward this rollout
     * @param cause the cause of a rollback; empty for any other rollout
     * @param slots the number of slots that the rollout covers, for the failure ratio
     */
    record Rolling(
            Direction direction,
            Instant startedAt,
            CreationOrder startPosition,
            Optional<RolloutCause> cause,
            int slots)
            implements Progress {

        /** The status message of a rollback. */
        public Optional<String> why() {
            return cause.map(RolloutCause::text);
        }

        /**
         * Continues this rollout after a change that replaces no task, such as scaling. The tasks that it already
         * created are still monitored, still count against the update parallelism, and still count if they fail.
         */
        public Rolling goingOn(int slotCount) {
            return new Rolling(Direction.FORWARD, startedAt, startPosition, Optional.empty(), slotCount);
        }
    }

    /**
     * The rollout changes nothing until the user acts.
     *
     * @param userRequested true if the user paused it, false if too many slots failed
     */
    record Paused(Direction direction, RolloutCause cause, Instant at, boolean userRequested) implements Progress {
        /** Creates a pause caused by a failure. */
        public Paused(Direction direction, RolloutCause cause, Instant at) {
            this(direction, cause, at, false);
        }

        /** The status message. */
        public String why() {
            return cause.text();
        }
    }

    /** The previous spec was restored, because the rollout failed or a user requested it. */
    record RolledBack(RolloutCause cause, Instant at) implements Progress {
        /** The status message. */
        public String why() {
            return cause.text();
        }

        /** Whether the rollout failed. */
        public boolean failed() {
            return !cause.isRequested();
        }
    }

    /** Toward a new spec, or back to the previous spec. */
    enum Direction {
        FORWARD,
        BACK
    }

    Progress SETTLED = new Settled();
}
