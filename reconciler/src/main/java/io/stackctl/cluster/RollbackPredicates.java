package io.stackctl.cluster;

import io.stackctl.cluster.Progress.Direction;
import io.stackctl.cluster.Progress.Paused;
import io.stackctl.cluster.Progress.Rolling;

/**
 * What a {@link Progress} says about a rollback. Default methods in {@code Progress} itself could deadlock class
 * initialization, because it has a constant of one of its cases.
 */
public sealed interface RollbackPredicates permits Progress {
    /** Whether a rollback is replacing tasks. False while it is paused. */
    default boolean isRollingBack() {
        return this instanceof Rolling rolling && rolling.direction() == Direction.BACK;
    }

    /** Whether a rollback has failed, or a user has paused it. */
    default boolean isPausedRollback() {
        return this instanceof Paused paused && paused.direction() == Direction.BACK;
    }

    /** Whether a rollback has begun and has not completed, so that it is either rolling or paused. */
    default boolean isUnfinishedRollback() {
        return isRollingBack() || isPausedRollback();
    }

    /**
     * Whether tasks are being replaced with those of an earlier spec, by a rollback of the service or by any rollout of a
     * release that restores an earlier revision.
     */
    default boolean isRestoring(boolean releaseRestores) {
        return isRollingBack() || (releaseRestores && this instanceof Rolling);
    }
}
