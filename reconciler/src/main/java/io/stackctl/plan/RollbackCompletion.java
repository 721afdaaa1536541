package io.stackctl.plan;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.Release;
import io.stackctl.release.Rollbacks;
import java.time.Instant;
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
        Instant now = planner.draft.context().now();
        if (release.services().noneMatch(service -> needsRollout(release, service, now))) {
            return withoutRevision(planner, release.stack(), target);
        }
        var cause = new RolloutCause.RollbackRequested(Optional.of(target));
        for (Service live : release.services().toList()) {
            if (needsRollout(release, live, now)) {
                SpecKey key = Rollbacks.beforeUnfinishedUpdate(release, live).orElse(live.spec());
                planner.rollBack(live, key, release.cluster().spec(key), cause, /* requested= */ true);
            } else {
                planner.keep(live, cause, /* requested= */ false);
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

    private static boolean needsRollout(Release release, Service service, Instant now) {
        boolean held = ReleaseUndo.isPausedOrInCanary(service)
                && !release.revision().origin().skips(service.name());
        return held
                || isNearDeadline(release, service, now)
                || Rollbacks.beforeUnfinishedUpdate(release, service).isPresent();
    }

    /** The operator may just have removed the obstacle, so a task that has used half of its progress deadline gets a new one. */
    private static boolean isNearDeadline(Release release, Service service, Instant now) {
        if (!(service.progress() instanceof Progress.Rolling rolling) || !rolling.isRollingBack()) {
            return false;
        }
        Instant halfway = now.minus(
                release.cluster().spec(service).timings().progressDeadline().dividedBy(2));
        return rolling.startedAt().isBefore(halfway)
                && release.cluster()
                        .tasks()
                        .of(service.id())
                        .values()
                        .anyMatch(task -> task.occupiesSlot()
                                && task.phase().compareTo(Phase.RUNNING) < 0
                                && task.createdAt().isBefore(halfway));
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
