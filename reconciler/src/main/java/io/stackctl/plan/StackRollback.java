package io.stackctl.plan;

import io.stackctl.cluster.Birth;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseOperation;
import java.util.List;
import java.util.Optional;

/** Plans {@code rollback} and {@code abort}. Either creates a new revision that restores an older one. */
public final class StackRollback {
    private StackRollback() {}

    /**
     * {@code to} is the number of a retained revision, or empty for the last settled revision before the current
     * revision.
     */
    public static Planned plan(ClusterState state, String name, Optional<Long> to, PlanContext context) {
        return plan(state, name, to, false, context);
    }

    /** If {@code allowPending} is set, the plan also accepts tasks that no known node can run. */
    public static Planned plan(
            ClusterState state, String name, Optional<Long> to, boolean allowPending, PlanContext context) {
        var found = Owners.stack(state, name);
        if (found.isEmpty()) {
            var known = state.stacks()
                    .values()
                    .filter(candidate -> !candidate.removing())
                    .map(Stack::name);
            return refused(new Refusal.Unknown(new Subject(ObjectKind.STACK, name), Nearest.to(name, known)));
        }
        var stack = found.get();
        var planner = new RevisionPlanner(
                PlanDraft.ofRevision(state, stack, new DeployOptions(true, allowPending), context),
                new Birth(state.revision().next(), 0));
        if (to.isPresent()) {
            var numbers = stack.revisions().stream().map(StackRevision::number).toList();
            return numbers.contains(to.get())
                    ? restore(planner, stack, stack.revisions().get(numbers.indexOf(to.get())))
                    : refused(new Refusal.UnknownRevision(name, to.get(), numbers));
        }
        return Release.of(state, stack)
                .flatMap(release -> switch (release.on(ReleaseOperation.ROLLBACK)) {
                    case CANCEL -> ReleaseCancellation.abort(planner, release);
                    case UNDO ->
                        release.fallback()
                                .map(target -> ReleaseUndo.requested(planner, release, rollbackReason(target)));
                    case RESTORE -> release.fallback().map(target -> restore(planner, stack, target));
                    case BEGIN, SUPERSEDE, JOIN, RESIZE, APPLY, REFUSE ->
                        throw new IllegalStateException("no rollback in state " + release.state());
                })
                .orElseGet(() -> refused(new Refusal.NothingToGoBackTo(name)));
    }

    /** Every service returns to the revision. Services that the revision lacks are pruned when the rollback has settled. */
    private static Planned restore(RevisionPlanner planner, Stack stack, StackRevision target) {
        var state = planner.draft.state();
        var reason = rollbackReason(target);
        for (var restoration : Restoration.of(state, target)) {
            switch (restoration) {
                case Restoration.There(var _, var live, var key)
                when ReleaseUndo.isPausedOrInCanary(live) -> planner.rollBack(live, key, state.spec(key), reason, true);
                case Restoration.There(var _, var live, var _) -> planner.keep(live, reason, true);
                case Restoration.Back(var _, var live, var key) ->
                    planner.rollBack(live, key, state.spec(key), reason, true);
                case Restoration.Missing(var _, var key) ->
                    planner.currentServiceFor(key)
                            .ifPresentOrElse(
                                    live -> {
                                        planner.rollBack(live, key, state.spec(key), reason, true);
                                        planner.copyRegistryCredentials(key.service(), live.id());
                                    },
                                    () -> planner.recreate(key, reason));
            }
        }
        planner.unplannedServices()
                .forEach(live -> planner.remove(
                        live,
                        live.preDeploy() || planner.draft.services.containsKey(planner.draft.shortName(live.name()))));
        var refusals = planner.check(target.number());
        if (!refusals.isEmpty()) {
            return new Planned.Refused(refusals);
        }
        long current = stack.revisions().getLast().number();
        boolean unchanged = planner.draft.changes.isEmpty()
                && current == target.number()
                && target.result() != StackRevision.Result.FAILED
                && !target.waits();
        return unchanged ? planner.plan(current, current) : planner.planRestore(stack, target, Optional.empty());
    }

    private static String rollbackReason(StackRevision target) {
        return "rolled back to revision " + target.number() + Progress.RolledBack.ON_REQUEST;
    }

    private static Planned refused(Refusal reason) {
        return new Planned.Refused(List.of(reason));
    }
}
