package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.Release;
import java.time.Duration;
import java.util.Optional;

/**
 * Completes a rollback that a failure paused, once every slot has recovered, for example after its data was restored. It
 * replaces no task, so a rollback that has slots left to update stays paused.
 */
final class RollbackRecovery {
    /** Precedes every task, so that each has to outlast the monitor period. */
    private static final CreationOrder LOG_START = new CreationOrder(new Revision(0), 0);

    private RollbackRecovery() {}

    static void run(TickDraft draft, Service service, Progress.Paused paused) {
        if (!paused.isPausedRollback() || paused.userRequested() || service.stopped()) {
            return;
        }
        int expectedSlots = RolloutOutcome.expectedSlots(draft, service);
        var rollback =
                new Progress.Rolling(Progress.Direction.BACK, paused.at(), LOG_START, Optional.empty(), expectedSlots);
        SlotRolloutStates slots = SlotRolloutStates.of(draft, service, rollback, Duration.ZERO);
        int recovered = slots.count(SlotRolloutState.Stage.DONE);
        int skipped = slots.count(SlotRolloutState.Stage.LEFT_OUT);
        if (recovered < Math.max(1, expectedSlots)
                || recovered + skipped < slots.all().size()) {
            return;
        }
        draft.put(new Change.PutService(
                service.with(new Progress.RolledBack(cause(draft, service, paused), draft.now()))));
    }

    /** The pause has replaced the rollback's cause. A stack's revision still shows it; otherwise the pause stands in, as after a resume. */
    private static RolloutCause cause(TickDraft draft, Service service, Progress.Paused paused) {
        StackRevision revision = Release.of(draft.state(), service)
                .filter(Release::undecided)
                .map(Release::revision)
                .orElse(null);
        if (revision == null || revision.restores().isEmpty()) {
            return paused.cause();
        }
        return revision.origin() instanceof RevisionOrigin.AutomaticRollback
                ? new RolloutCause.ReleaseFailed(revision.restores().get(), revision.number() - 1)
                : new RolloutCause.RollbackRequested(revision.restores());
    }
}
