package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.AcceptedRevisions;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseOperation;
import io.stackctl.release.ReleaseState;
import io.stackctl.release.RollbackIntent;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.RunTemplates;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Plans {@code rollback} and {@code abort}. Either creates a new revision that restores an older one. */
public final class StackRollback {
    private StackRollback() {}

    /**
     * {@code to} is the number of a retained revision, or empty for the last settled revision before the current
     * revision. If {@code allowPending} is set, the plan also accepts tasks that no known node can run.
     */
    public static Planned plan(
            ClusterState state, String name, Optional<Long> to, boolean allowPending, PlanContext context) {
        RollbackIntent intent = to.isPresent() ? new RollbackIntent.ToRevision(to.get()) : new RollbackIntent.Back();
        return forIntent(state, name, intent, new RollbackOptions(allowPending, false, List.of(), false), context);
    }

    /** Internal. */
    public static Planned forIntent(
            ClusterState state, String name, RollbackIntent intent, RollbackOptions options, PlanContext context) {
        Optional<Stack> found = Owners.stack(state, name);
        if (found.isEmpty()) {
            return unknownStack(state, name);
        }
        Stack stack = found.get();
        var planner = new RevisionPlanner(
                PlanDraft.ofRevision(state, stack, new DeployOptions(true, options.allowPending()), context),
                new CreationOrder(state.revision().next(), 0),
                options.keepSecrets());
        Optional<Planned> planned = Release.of(state, stack).flatMap(release -> switch (intent) {
            case RollbackIntent.ToRevision(long number) -> Optional.of(toRevision(planner, stack, number));
            case RollbackIntent.Abort _ -> toPrevious(planner, release, /* keepsUpdates= */ true);
            case RollbackIntent.Back _
            when options.followsRefusal() && isSound(release) -> afterRefusal(planner, release);
            case RollbackIntent.BackFrom _
            when options.followsRefusal() && isSound(release) -> afterRefusal(planner, release);
            case RollbackIntent.Back _ -> sparingData(planner, release).or(() -> back(planner, release));
            case RollbackIntent.BackFrom seen ->
                sparingData(planner, release).or(() -> backFrom(planner, release, seen));
        });
        return planned.orElseGet(() ->
                refused(new Refusal.NothingToGoBackTo(name, stack.revisions().size() > 1)));
    }

    /**
     * Plans a plain rollback of a release that has not converged, or of its rollback, if it has to leave something as it is.
     * Only {@code abort} and {@code --to} put an old image back on data that a failed release may have upgraded.
     */
    private static Optional<Planned> sparingData(RevisionPlanner planner, Release current) {
        Stack stack = RunTemplates.beforeRuns(current.cluster(), current.stack());
        Release release = Release.of(current.cluster(), stack).orElseThrow();
        StackRevision revision = release.revision();
        StackRevision target = release.rollbackTarget().orElse(null);
        if (target == null || revision.awaitsPreDeploy()) {
            return Optional.empty();
        }
        Optional<Long> restored = Rollbacks.target(stack, revision);
        if (restored.isPresent() ? restored.get() != target.number() : !release.undecided()) {
            return Optional.empty();
        }
        KeptServices kept = KeptServices.forData(release);
        if (kept.isEmpty() && !isPartialRollback(release, target)) {
            return Optional.empty();
        }
        if (!release.undecided()) {
            String advice = kept.isEmpty()
                    ? "To restore the rest of it too, run: " + command(stack, target)
                    : "Note that " + kept.explanation();
            return RollbackCompletion.hasFailedUpdate(current)
                    ? Optional.empty()
                    : Optional.of(unchanged(
                            planner,
                            "nothing to roll back: " + stack.name() + " has already returned to revision "
                                    + target.number() + ". " + advice));
        }
        if (restored.isPresent() && release.services().noneMatch(ReleaseUndo::isPausedOrInCanary)) {
            return Optional.of(RollbackCompletion.withoutRevision(planner, stack, target.number()));
        }
        return Optional.of(ReleaseUndo.requested(planner, release, cause(target), /* keepsUpdates= */ false, kept));
    }

    /** Whether the revision is an automatic rollback that has left a definition or a secret of the failed release in place. */
    private static boolean isPartialRollback(Release release, StackRevision target) {
        return release.revision().origin().rollback().isPresent()
                && release.services().map(release.cluster()::spec).anyMatch(release::usesDefaultAction)
                && !haveSameContent(release.cluster(), release.revision(), target);
    }

    /** Whether the release has neither a failure to undo, nor an unfinished rollback to continue. */
    private static boolean isSound(Release release) {
        return release.revision().result() != StackRevision.Result.FAILED
                && Rollbacks.unfinishedTarget(release.stack()).isEmpty()
                && release.owned()
                        .noneMatch(service ->
                                !service.preDeploy() && Release.failure(service).isPresent());
    }

    /** In {@code deploy || rollback}, a refused deploy has left nothing to undo, and the release before it is a good one. */
    private static Optional<Planned> afterRefusal(RevisionPlanner planner, Release release) {
        Stack stack = RunTemplates.beforeRuns(release.cluster(), release.stack());
        StackRevision current = stack.revisions().getLast();
        Optional<StackRevision> previous = current.restores().isPresent()
                ? lastDifferentBefore(release.cluster(), stack, current)
                : AcceptedRevisions.rollbackTarget(stack);
        String advice = previous.map(
                        target -> ". To undo revision " + current.number() + " anyway, run: " + command(stack, target))
                .orElse("");
        return Optional.of(unchanged(
                planner,
                "nothing to roll back: your last deploy of " + stack.name() + " was refused and changed nothing"
                        + advice));
    }

    /** A plain rollback never returns to a release that was rolled back, so repeating it changes nothing. */
    private static boolean isFinishedRollback(ClusterState state, Stack stack) {
        return stack.current()
                .filter(current -> current.restores().isPresent() && current.result() == StackRevision.Result.SETTLED)
                .flatMap(current -> AcceptedRevisions.rollbackTarget(stack)
                        .filter(left -> Rollbacks.source(stack, left) > Rollbacks.source(stack, current)
                                || haveSameContent(state, current, left)))
                .isPresent();
    }

    private static Planned repeated(RevisionPlanner planner, Stack stack) {
        StackRevision current = stack.revisions().getLast();
        String advice = lastDifferentBefore(planner.draft.state(), stack, current)
                .map(older -> ". To go further back, run: " + command(stack, older))
                .orElse(", and its history has no earlier converged revision that differs");
        return unchanged(
                planner,
                "nothing to roll back: " + stack.name() + " already matches revision "
                        + current.restores().orElseThrow() + advice);
    }

    /** The newest converged revision that differs from the rollback, and is older than what the rollback restored. */
    private static Optional<StackRevision> lastDifferentBefore(
            ClusterState state, Stack stack, StackRevision rollback) {
        return stack.revisions().reversed().stream()
                .filter(other -> other.result() == StackRevision.Result.SETTLED
                        && Rollbacks.source(stack, other) < Rollbacks.source(stack, rollback)
                        && !haveSameContent(state, other, rollback))
                .findFirst();
    }

    private static String command(Stack stack, StackRevision target) {
        return "stackctl rollback --to " + target.number() + " " + stack.name();
    }

    private static Planned unchanged(RevisionPlanner planner, String note) {
        long current = planner.draft.revision().orElseThrow().number();
        return planner.plan(current, current, List.of(note));
    }

    private static Planned toRevision(RevisionPlanner planner, Stack stack, long number) {
        for (StackRevision revision : stack.revisions()) {
            if (revision.number() == number) {
                return restore(planner, stack, revision);
            }
        }
        List<Long> retained =
                stack.revisions().stream().map(StackRevision::number).toList();
        return refused(new Refusal.UnknownRevision(stack.name(), number, retained));
    }

    /** Other clients may have changed the stack since. A rollback of theirs has done what this one was meant to do. */
    private static Optional<Planned> backFrom(RevisionPlanner planner, Release release, RollbackIntent.BackFrom seen) {
        Stack stack = release.stack();
        Optional<Long> begun = Rollbacks.revision(stack, seen.revision())
                .filter(_ -> seen.unfinished())
                .flatMap(revision -> Rollbacks.target(stack, revision))
                .or(() ->
                        Rollbacks.revision(stack, seen.revision() + 1).flatMap(next -> Rollbacks.target(stack, next)));
        if (begun.isEmpty() && seen.revision() == release.revision().number()) {
            return back(planner, release);
        }
        Stack asSeen = stack.withRevisions(stack.revisions().stream()
                .filter(revision -> revision.number() <= seen.revision())
                .toList());
        if (begun.isEmpty()
                && isFinishedRollback(release.cluster(), RunTemplates.beforeRuns(release.cluster(), asSeen))) {
            return Optional.of(unchanged(
                    planner,
                    "nothing to roll back: revision " + seen.revision()
                            + " was itself a rollback, and another command has changed " + stack.name() + " since"));
        }
        return begun.or(() -> AcceptedRevisions.rollbackTarget(RunTemplates.beforeRuns(release.cluster(), asSeen))
                        .map(StackRevision::number))
                .map(target -> continueTo(planner, release, target));
    }

    private static Optional<Planned> back(RevisionPlanner planner, Release release) {
        Optional<Long> begun = Rollbacks.unfinishedTarget(release.stack());
        if (begun.isPresent()) {
            return Optional.of(continueTo(planner, release, begun.get()));
        }
        if (release.state() == ReleaseState.SETTLED && RollbackCompletion.hasFailedUpdate(release)) {
            return Optional.of(
                    RollbackCompletion.plan(planner, release, release.revision().number()));
        }
        Stack deployed = RunTemplates.beforeRuns(release.cluster(), release.stack());
        if (isFinishedRollback(release.cluster(), deployed)) {
            return Optional.of(repeated(planner, deployed));
        }
        return toPrevious(planner, release, /* keepsUpdates= */ false);
    }

    private static Planned continueTo(RevisionPlanner planner, Release release, long target) {
        boolean restoresTarget = release.revision().restores().equals(Optional.of(target))
                && !(release.revision().origin() instanceof RevisionOrigin.ManualChange);
        return restoresTarget
                ? RollbackCompletion.plan(planner, release, target)
                : toRevision(planner, release.stack(), target);
    }

    /** Empty if there is no revision to return to. */
    private static Optional<Planned> toPrevious(RevisionPlanner planner, Release release, boolean keepsUpdates) {
        Optional<StackRevision> lastSettled = release.rollbackTarget();
        return switch (release.on(ReleaseOperation.ROLLBACK)) {
            case CANCEL -> Optional.of(ReleaseCancellation.abort(planner, release));
            case UNDO ->
                // An undo records the old specs in its revision, so a later rollback would lose the kept secrets.
                lastSettled.map(target -> planner.keepsSecrets()
                        ? restore(planner, release.stack(), target)
                        : ReleaseUndo.requested(
                                planner, release, cause(target), keepsUpdates, KeptServices.none(release)));
            case RESTORE ->
                AcceptedRevisions.rollbackTarget(RunTemplates.beforeRuns(release.cluster(), release.stack()))
                        .map(target -> restore(planner, release.stack(), target));
            case BEGIN, SUPERSEDE, JOIN, RESIZE, APPLY, REFUSE ->
                throw new IllegalStateException("no rollback in state " + release.state());
        };
    }

    /** Returns every service to the target revision, and removes the services that it lacks. */
    private static Planned restore(RevisionPlanner planner, Stack stack, StackRevision target) {
        for (Restoration restoration : Restoration.of(planner.draft.state(), target)) {
            restoreService(planner, restoration, cause(target));
        }
        for (Service extra : planner.unplannedServices()) {
            boolean nameIsNeeded = planner.draft.services.containsKey(planner.draft.shortName(extra.name()));
            // Any other service is pruned when the rollback has settled.
            boolean immediately = extra.preDeploy() || nameIsNeeded;
            planner.remove(extra, immediately);
        }
        planner.draft.refusals.addAll(RecreatedNetworks.since(planner.draft, target));
        List<Refusal> refusals = planner.check(target.number());
        if (!refusals.isEmpty()) {
            return new Planned.Refused(refusals);
        }
        ClusterState state = planner.draft.state();
        if (planner.draft.changes.isEmpty() && isRestoring(state, stack, target)) {
            return RollbackCompletion.withoutRevision(planner, stack, target.number());
        }
        if (planner.draft.changes.isEmpty() && isInEffect(state, stack, target)) {
            long current = stack.revisions().getLast().number();
            var warnings = Stream.concat(
                    Stream.of(nothingToRollBack(state, stack, target)), KeptLabels.warning(state, target).stream());
            return planner.plan(current, current, warnings.toList()); // Creates no revision.
        }
        if (planner.draft.changes.isEmpty() && hasRestoredWithCurrentSecrets(planner, stack, target)) {
            return Rollbacks.isUnfinished(stack.revisions().getLast())
                    ? RollbackCompletion.withoutRevision(planner, stack, target.number())
                    : repeated(planner, stack);
        }
        List<Hazard> hazards = RestoredSecrets.ofStack(planner.draft, stack, target);
        Planned planned = planner.planRestore(stack, target, Optional.empty());
        return planned instanceof Planned.Accepted(var plan)
                ? new Planned.Accepted(plan.withHazards(hazards))
                : planned;
    }

    private static boolean hasRestoredWithCurrentSecrets(RevisionPlanner planner, Stack stack, StackRevision target) {
        StackRevision current = stack.revisions().getLast();
        return planner.keepsSecrets()
                && current.result() != StackRevision.Result.FAILED
                && current.restores().equals(Optional.of(target.number()))
                && current.services().equals(planner.draft.services);
    }

    private static boolean isRestoring(ClusterState state, Stack stack, StackRevision target) {
        StackRevision current = stack.revisions().getLast();
        return Rollbacks.isUnfinished(current)
                && current.restores().equals(Optional.of(target.number()))
                && haveSameContent(state, current, target);
    }

    private static boolean isInEffect(ClusterState state, Stack stack, StackRevision revision) {
        StackRevision current = stack.revisions().getLast();
        if (current.number() == revision.number()) {
            return revision.result() != StackRevision.Result.FAILED && !revision.awaitsPreDeploy();
        }
        return current.result() == StackRevision.Result.SETTLED && haveSameContent(state, current, revision);
    }

    static boolean haveSameContent(ClusterState state, StackRevision first, StackRevision second) {
        return specs(state, first).equals(specs(state, second))
                && new TreeSet<>(first.networks()).equals(new TreeSet<>(second.networks()))
                && new TreeSet<>(first.secrets()).equals(new TreeSet<>(second.secrets()))
                && new TreeSet<>(first.configs()).equals(new TreeSet<>(second.configs()));
    }

    private static List<ServiceSpec> specs(ClusterState state, StackRevision revision) {
        return revision.services().values().stream().map(state::spec).toList();
    }

    static String nothingToRollBack(ClusterState state, Stack stack, StackRevision target) {
        String unchanged = "nothing to roll back: " + stack.name() + " already matches revision " + target.number();
        for (StackRevision other : stack.revisions().reversed()) {
            if (other.result() == StackRevision.Result.SETTLED && !haveSameContent(state, other, target)) {
                return unchanged + ". The last converged revision that differs is " + other.number()
                        + "; restore it with: " + command(stack, other);
            }
        }
        return unchanged + ", and no converged revision in its history differs";
    }

    private static void restoreService(RevisionPlanner planner, Restoration restoration, RolloutCause cause) {
        switch (restoration) {
            case Restoration.AlreadyRestored sameSpec -> {
                if (ReleaseUndo.isPausedOrInCanary(sameSpec.live())) {
                    rollBack(planner, sameSpec.live(), sameSpec.key(), cause);
                } else {
                    planner.keep(sameSpec.live(), cause, /* requested= */ true);
                }
            }
            case Restoration.NeedsRollback(var name, var live, var key)
            when planner.withSecrets(planner.draft.state().spec(key))
                    .equals(planner.draft.state().spec(live)) ->
                restoreService(planner, new Restoration.AlreadyRestored(name, live, live.spec()), cause);
            case Restoration.NeedsRollback otherSpec -> rollBack(planner, otherSpec.live(), otherSpec.key(), cause);
            case Restoration.NeedsCreation removed -> restoreRemoved(planner, removed.key(), cause);
        }
    }

    /** A newer service with the same name and mode takes the place of the removed one. */
    private static void restoreRemoved(RevisionPlanner planner, SpecKey key, RolloutCause cause) {
        Optional<Service> successor = planner.currentServiceFor(key);
        if (successor.isEmpty()) {
            planner.recreate(key, cause);
            return;
        }
        rollBack(planner, successor.get(), key, cause);
        planner.copyRegistryCredentials(key.service(), successor.get().id());
    }

    private static void rollBack(RevisionPlanner planner, Service live, SpecKey key, RolloutCause cause) {
        planner.rollBack(live, key, planner.draft.state().spec(key), cause, /* requested= */ true);
    }

    private static RolloutCause cause(StackRevision target) {
        return new RolloutCause.RollbackRequested(Optional.of(target.number()));
    }

    private static Planned unknownStack(ClusterState state, String name) {
        Stream<String> known =
                state.stacks().values().filter(stack -> !stack.removing()).map(Stack::name);
        return refused(new Refusal.Unknown(new Subject(ObjectKind.STACK, name), Nearest.to(name, known)));
    }

    private static Planned refused(Refusal reason) {
        return new Planned.Refused(List.of(reason));
    }
}
