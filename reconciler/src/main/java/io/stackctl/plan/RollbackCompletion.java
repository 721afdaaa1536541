package io.stackctl.plan;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.Release;
import io.stackctl.release.rollback.Rollbacks;
import java.util.List;
import java.util.Optional;

/**
 * Plans a rollback whose target is already the stack's current revision: it continues an unfinished rollback, or undoes manual
 * updates that have not converged. All other manual changes stay.
 */
final class RollbackCompletion {
    private RollbackCompletion() {}

    static boolean hasFailedUpdate(Release release) {
        return release.services()
                .anyMatch(service ->
                        Rollbacks.beforeUnfinishedUpdate(release, service).isPresent()
                                || Rollbacks.isUndoingUpdate(release, service));
    }

    static Planned plan(RevisionPlanner planner, Release release, long target) {
        if (release.services().noneMatch(service -> needsRollout(release, service))) {
            return withoutRevision(planner, release.stack(), target);
        }
        var cause = new RolloutCause.RollbackRequested(Optional.of(target));
        for (Service live : release.services().toList()) {
            if (needsRollout(release, live)) {
                SpecKey key = Rollbacks.beforeUnfinishedUpdate(release, live).orElse(live.spec());
                planner.rollBack(live, key, release.cluster().spec(key), cause, /* start= */ true);
            } else {
                planner.keep(live, cause, /* start= */ false);
            }
            // The manual changes that stay remain drift.
            planner.draft.services.put(
                    planner.draft.shortName(live.name()), release.key(live.id()).orElseThrow());
        }
        planner.unplannedServices().stream()
                .filter(extra -> !extra.preDeploy())
                .forEach(extra -> planner.remove(extra, false));
        List<Refusal> refusals = planner.check(target);
        StackRevision restored = Rollbacks.revision(release.stack(), target).orElse(release.revision());
        return refusals.isEmpty()
                ? planner.planRestore(release.stack(), restored, Optional.empty())
                : new Planned.Refused(refusals);
    }

    private static boolean needsRollout(Release release, Service service) {
        boolean held = ReleaseUndo.isPausedOrInCanary(service)
                && !release.revision().origin().skips(service.name());
        return held || Rollbacks.beforeUnfinishedUpdate(release, service).isPresent();
    }

    /** Nothing has to change, so the client only waits, beside any that is already waiting. */
    static Planned withoutRevision(RevisionPlanner planner, Stack stack, long target) {
        StackRevision current = stack.revisions().getLast();
        String note;
        if (target == current.number()) {
            note = StackRollback.nothingToRollBack(planner.draft.state(), stack, current);
        } else if (Rollbacks.isUnfinished(current)) {
            note = "continuing the rollback to revision " + target + ", which is revision " + current.number();
        } else {
            note = "nothing to roll back: revision " + current.number() + " has restored revision " + target
                    + " in the meantime";
        }
        return planner.plan(current.number(), current.number(), List.of(note));
    }
}
