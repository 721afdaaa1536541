package io.stackctl.plan;

import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.Release;
import java.util.Optional;

/**
 * How far a rollback goes. Every kind of rollback of a stack is a target revision and one of these.
 *
 * @param cause what the restored services show as the reason
 * @param keepsSecrets whether every service keeps the secrets that it has now
 */
record RollbackPolicy(Scope scope, Caution caution, RolloutCause cause, boolean keepsSecrets) {
    /** What returns to the target. */
    enum Scope {
        /** Every service, with its replica count. Removed services are created again. */
        STACK,
        /** What the unfinished release changed. Replica counts, removals and manual changes to other services stay. */
        RELEASE,
        /** Like {@link #RELEASE}, and also the manual updates that have not converged. */
        RELEASE_AND_UPDATES,
        /** Only stalled rollouts and such updates, because the stack's revision is the target already. */
        UNFINISHED_ROLLOUTS,
        /** What a release changed for its pre-deploy commands. The target need not have converged. */
        PREPARATION
    }

    /** Which services may keep their new definitions; see {@link KeptServices}. */
    enum Caution {
        NONE,
        /** Those whose data an old image could hurt, unless their failure action is an explicit {@code rollback}. */
        DATA,
        /** The same, even if their failure action allows it, because the release need not have failed. */
        ALL_DATA,
        /** Nobody has asked for the rollback, so it must neither repeat work nor harm a service that runs well. */
        UNASKED
    }

    /** Present if nobody has asked for the rollback. */
    Optional<DefaultRollback> defaultRollback(Release release) {
        return caution == Caution.UNASKED ? Optional.of(new DefaultRollback(release)) : Optional.empty();
    }

    static RollbackPolicy requested(Scope scope, Caution caution, long target, boolean keepsSecrets) {
        return new RollbackPolicy(
                scope, caution, new RolloutCause.RollbackRequested(Optional.of(target)), keepsSecrets);
    }

    static RollbackPolicy automatic(Release failed) {
        var cause = new RolloutCause.ReleaseFailed(
                failed.rollbackTarget().orElseThrow().number(),
                failed.revision().number());
        return new RollbackPolicy(
                Scope.RELEASE, DefaultRollback.appliesTo(failed) ? Caution.UNASKED : Caution.DATA, cause, false);
    }

    static RollbackPolicy cancellation(StackRevision target) {
        return new RollbackPolicy(
                Scope.PREPARATION, Caution.NONE, new RolloutCause.ReleaseCanceled(target.number()), false);
    }

    boolean isRequested() {
        return cause instanceof RolloutCause.RollbackRequested;
    }
}
