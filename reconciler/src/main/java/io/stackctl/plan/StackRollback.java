package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.plan.RollbackPolicy.Caution;
import io.stackctl.plan.RollbackPolicy.Scope;
import io.stackctl.release.AcceptedRevisions;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseOperation;
import io.stackctl.release.ReleaseState;
import io.stackctl.release.RollbackIntent;
import io.stackctl.release.RollbackPurpose;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.RunTemplates;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the target and the policy for {@code rollback} and {@code abort}, or finds that there is nothing to do. */
public final class StackRollback {
    private final ClusterState state;
    private final Release current;
    private final RollbackOptions options;

    /** For a rollback of the whole stack that names no revision. */
    private final Caution caution;

    private final PlanDraft draft;
    private final RollbackPlanner planner;

    private StackRollback(Release current, RollbackOptions options, PlanContext context) {
        this.state = current.cluster();
        this.current = current;
        this.options = options;
        this.caution = options.purpose() instanceof RollbackPurpose.Previous ? Caution.ALL_DATA : Caution.NONE;
        this.draft =
                PlanDraft.ofRevision(state, current.stack(), new DeployOptions(true, options.allowPending()), context);
        this.planner =
                new RollbackPlanner(draft, new CreationOrder(state.revision().next(), 0));
    }

    /**
     * {@code to} is the number of a retained revision, or empty for the last settled revision before the current
     * revision. If {@code allowPending} is set, the plan also accepts tasks that no known node can run.
     */
    public static Planned plan(
            ClusterState state, String name, Optional<Long> to, boolean allowPending, PlanContext context) {
        RollbackIntent intent = to.isPresent() ? new RollbackIntent.ToRevision(to.get()) : new RollbackIntent.Back();
        return forIntent(
                state,
                name,
                intent,
                new RollbackOptions(allowPending, false, List.of(), new RollbackPurpose.Latest()),
                context);
    }

    public static Planned forIntent(
            ClusterState state, String name, RollbackIntent intent, RollbackOptions options, PlanContext context) {
        Stack stack = Owners.stack(state, name).orElse(null);
        if (stack == null) {
            return unknownStack(state, name);
        }
        return Release.of(state, stack)
                .flatMap(release -> new StackRollback(release, options, context).choose(intent))
                .orElseGet(() -> refused(
                        new Refusal.NothingToGoBackTo(name, stack.revisions().size() > 1)));
    }

    /** What a rollback that named no revision has left of the release, once its plan is applied. The command must then not exit with code 0. */
    public static Optional<Refusal.Declined> remainder(ClusterState state, String name, RollbackPurpose purpose) {
        return Owners.stack(state, name)
                .flatMap(stack -> Release.of(state, stack))
                .map(MeantRelease::new)
                .flatMap(meant -> meant.remainder().or(() -> meant.restoredOwn(purpose)));
    }

    /** Empty if there is no revision to return to. */
    private Optional<Planned> choose(RollbackIntent intent) {
        return switch (intent) {
            case RollbackIntent.ToRevision(long number) -> Optional.of(toRevision(number, Caution.NONE));
            case RollbackIntent.Abort _ -> toPrevious(current, Scope.RELEASE);
            case RollbackIntent.Back _ ->
                leave(new RollbackIntent.BackFrom(current.revision().number(), false));
            case RollbackIntent.BackFrom seen -> leave(seen);
        };
    }

    /** The caller names no revision, so the rollback must be sure which release is meant, and must not claim to have removed one that stays. */
    private Optional<Planned> leave(RollbackIntent.BackFrom seen) {
        var meant = new MeantRelease(current);
        Optional<Refusal.Declined> doubt =
                meant.doubt(options.purpose(), seen.revision()).or(meant::trial);
        if (doubt.isPresent()) {
            return doubt.map(StackRollback::refused);
        }
        Optional<Refusal.Declined> remainder = meant.remainder().or(meant::laterUpdate);
        if (remainder.isEmpty() || current.state() != ReleaseState.SETTLED || Rollbacks.hasFailedUpdate(current)) {
            return sparingData(current).or(() -> backFrom(current, seen));
        }
        return options.purpose() instanceof RollbackPurpose.Previous
                ? meant.restored().map(target -> restore(target, caution))
                : remainder.map(StackRollback::refused);
    }

    private Planned plan(Release release, StackRevision target, Scope scope, Caution chosen) {
        return planner.plan(
                release, target, RollbackPolicy.requested(scope, chosen, target.number(), options.keepSecrets()));
    }

    private Planned unchanged(String... notes) {
        long number = current.revision().number();
        return new Planned.Accepted(RevisionChecks.plan(draft, number, number, List.of(notes)));
    }

    private Optional<Planned> toPrevious(Release release, Scope undone) {
        return switch (release.on(ReleaseOperation.ROLLBACK)) {
            case CANCEL -> Optional.of(cancel(release));
            // An undo records the old specs in its revision, so a later rollback would lose the kept secrets.
            case UNDO ->
                release.rollbackTarget()
                        .map(target -> options.keepSecrets()
                                ? restore(target, caution)
                                : plan(release, target, undone, Caution.NONE));
            case RESTORE ->
                AcceptedRevisions.rollbackTarget(RunTemplates.beforeRuns(state, release.stack()))
                        .map(target -> restore(target, caution));
            case BEGIN, SUPERSEDE, JOIN, RESIZE, APPLY, REFUSE ->
                throw new IllegalStateException("no rollback in state " + release.state());
        };
    }

    /** Also stops the running pre-deploy commands. Without an earlier revision, the release is left as after a failed command. */
    private Planned cancel(Release release) {
        release.jobs()
                .forEach(job -> draft.changes.add(new Change.PutService(
                        job.markedForRemoval(draft.context().now()))));
        List<String> lost = LostRuns.ofCanceled(release);
        StackRevision target = FailedRelease.cancellationTarget(release).orElse(null);
        if (target != null) {
            lost.forEach(planner::note);
            return planner.plan(release, target, RollbackPolicy.cancellation(target));
        }
        draft.changes.add(new Change.PutStack(FailedRelease.withFailedRevision(release)));
        String outcome =
                ("canceled revision %d of %s, which has no earlier revision to return to; the dependencies that"
                                + " were started for its x-pre-deploy commands keep running")
                        .formatted(release.revision().number(), release.stack().name());
        return unchanged(Stream.concat(Stream.of(outcome), lost.stream()).toArray(String[]::new));
    }

    /** The target is the stack's current revision already: continues its rollback, or undoes manual updates that have not converged. */
    private Planned complete(Release release, long target) {
        if (release.services()
                .noneMatch(service -> RollbackActions.needsRollout(
                        release, service, draft.context().now()))) {
            return withoutRevision(release.stack(), target);
        }
        var policy = RollbackPolicy.requested(Scope.UNFINISHED_ROLLOUTS, Caution.NONE, target, options.keepSecrets());
        return planner.plan(release, Rollbacks.revision(release.stack(), target).orElse(release.revision()), policy);
    }

    /** Returns every service to the target, but creates no revision if the stack is there already, or on its way. */
    private Planned restore(StackRevision target, Caution chosen) {
        Planned planned = plan(current, target, Scope.STACK, chosen);
        // A rollback that touches no service has only changes of the history.
        if (planned instanceof Planned.Refused
                || draft.changes.stream()
                        .anyMatch(change ->
                                !(change instanceof Change.PutStack || change instanceof Change.PutDeployRecord))) {
            return planned;
        }
        draft.changes.clear();
        Stack stack = current.stack();
        if (isRestoring(state, stack, target)) {
            return withoutRevision(stack, target.number());
        }
        if (isInEffect(state, stack, target)) {
            return unchanged(Stream.concat(
                            Stream.of(nothingToRollBack(state, stack, target)),
                            KeptLabels.warning(state, target).stream())
                    .toArray(String[]::new));
        }
        if (hasRestoredWithCurrentSecrets(target)) {
            return Rollbacks.isUnfinished(current.revision())
                    ? withoutRevision(stack, target.number())
                    : repeated(stack);
        }
        return planned;
    }

    private boolean hasRestoredWithCurrentSecrets(StackRevision target) {
        StackRevision revision = current.revision();
        return options.keepSecrets()
                && revision.result() != StackRevision.Result.FAILED
                && revision.restores().equals(Optional.of(target.number()))
                && revision.services().equals(draft.services);
    }

    /**
     * Plans a plain rollback of a release that has not converged, or of its rollback, if it has to leave something as it is.
     * Only {@code abort} and {@code --to N} put an old image back on data that a failed release may have upgraded.
     */
    private Optional<Planned> sparingData(Release current) {
        Stack stack = RunTemplates.beforeRuns(current.cluster(), current.stack());
        Release release = Release.of(current.cluster(), stack).orElseThrow();
        StackRevision revision = release.revision();
        StackRevision target = release.rollbackTarget().orElse(null);
        if (target == null || revision.awaitsPreDeploy()) {
            return Optional.empty();
        }
        Optional<Long> restored = Rollbacks.target(stack, revision);
        boolean converged = release.state() == ReleaseState.SETTLED;
        if (restored.isPresent() ? restored.get() != target.number() : converged) {
            return Optional.empty();
        }
        Caution spared = caution == Caution.NONE ? Caution.DATA : caution;
        KeptServices kept = KeptServices.of(
                release, target, RollbackPolicy.requested(Scope.RELEASE_AND_UPDATES, spared, target.number(), false));
        if (kept.isEmpty() && !isPartialRollback(release, target)) {
            return Optional.empty();
        }
        if (converged) {
            return Rollbacks.hasFailedUpdate(current)
                    ? Optional.empty()
                    : Optional.of(unchanged("nothing to roll back: " + stack.name()
                            + " has already returned to revision " + target.number()
                            + ". To restore the rest of it too, run: " + Rollbacks.command(stack, target)));
        }
        if (restored.isPresent() && release.services().noneMatch(RollbackActions::isPausedOrInCanary)) {
            return Optional.of(withoutRevision(stack, target.number()));
        }
        return Optional.of(plan(release, target, Scope.RELEASE_AND_UPDATES, spared));
    }

    private Planned repeated(Stack stack) {
        StackRevision current = stack.revisions().getLast();
        String advice = Rollbacks.lastDifferentBefore(state, stack, current)
                .map(older -> ". To go further back, run: " + Rollbacks.command(stack, older))
                .orElse(", and its history has no earlier converged revision that differs");
        return unchanged("nothing to roll back: " + stack.name() + " already matches revision "
                + current.restores().orElseThrow() + advice);
    }

    private Planned toRevision(long number, Caution chosen) {
        Stack stack = current.stack();
        for (StackRevision revision : stack.revisions()) {
            if (revision.number() == number) {
                return restore(revision, chosen);
            }
        }
        List<Long> retained =
                stack.revisions().stream().map(StackRevision::number).toList();
        return refused(new Refusal.UnknownRevision(stack.name(), number, retained));
    }

    /** Other clients may have changed the stack since. A rollback of theirs has done what this one was meant to do. */
    private Optional<Planned> backFrom(Release release, RollbackIntent.BackFrom seen) {
        Stack stack = release.stack();
        Optional<Long> begun = Rollbacks.revision(stack, seen.revision())
                .filter(_ -> seen.unfinished())
                .flatMap(revision -> Rollbacks.target(stack, revision))
                .or(() ->
                        Rollbacks.revision(stack, seen.revision() + 1).flatMap(next -> Rollbacks.target(stack, next)));
        if (begun.isEmpty() && seen.revision() == release.revision().number()) {
            return back(release);
        }
        Stack asSeen = stack.withRevisions(stack.revisions().stream()
                .filter(revision -> revision.number() <= seen.revision())
                .toList());
        if (begun.isEmpty()
                && Rollbacks.isFinished(release.cluster(), RunTemplates.beforeRuns(release.cluster(), asSeen))) {
            return Optional.of(unchanged("nothing to roll back: revision " + seen.revision()
                    + " was itself a rollback, and another command has changed " + stack.name() + " since"));
        }
        return begun.or(() -> AcceptedRevisions.rollbackTarget(RunTemplates.beforeRuns(release.cluster(), asSeen))
                        .map(StackRevision::number))
                .map(target -> continueTo(release, target));
    }

    private Optional<Planned> back(Release release) {
        Optional<Long> begun = Rollbacks.unfinishedTarget(release.stack());
        if (begun.isPresent()) {
            return Optional.of(continueTo(release, begun.get()));
        }
        if (release.state() == ReleaseState.SETTLED && Rollbacks.hasFailedUpdate(release)) {
            return Optional.of(complete(release, release.revision().number()));
        }
        Stack deployed = RunTemplates.beforeRuns(release.cluster(), release.stack());
        if (Rollbacks.isFinished(release.cluster(), deployed)) {
            return Optional.of(repeated(deployed));
        }
        return toPrevious(release, Scope.RELEASE_AND_UPDATES);
    }

    private Planned continueTo(Release release, long target) {
        boolean restoresTarget = release.revision().restores().equals(Optional.of(target))
                && !(release.revision().origin() instanceof RevisionOrigin.ManualChange);
        return restoresTarget ? complete(release, target) : toRevision(target, caution);
    }

    /** Nothing has to change, so the client only waits, beside any that is already waiting. */
    private Planned withoutRevision(Stack stack, long target) {
        StackRevision current = stack.revisions().getLast();
        String note;
        if (target == current.number()) {
            note = nothingToRollBack(state, stack, current);
        } else if (Rollbacks.isUnfinished(current)) {
            note = "continuing the rollback to revision " + target + ", which is revision " + current.number();
        } else {
            note = "nothing to roll back: revision " + current.number() + " has restored revision " + target
                    + " in the meantime";
        }
        return unchanged(note);
    }

    private static boolean isRestoring(ClusterState state, Stack stack, StackRevision target) {
        StackRevision current = stack.revisions().getLast();
        return Rollbacks.isUnfinished(current)
                && current.restores().equals(Optional.of(target.number()))
                && Rollbacks.haveSameContent(state, current, target);
    }

    private static boolean isInEffect(ClusterState state, Stack stack, StackRevision revision) {
        StackRevision current = stack.revisions().getLast();
        if (current.number() == revision.number()) {
            return revision.result() != StackRevision.Result.FAILED && !revision.awaitsPreDeploy();
        }
        return current.result() == StackRevision.Result.SETTLED && Rollbacks.haveSameContent(state, current, revision);
    }

    private static String nothingToRollBack(ClusterState state, Stack stack, StackRevision target) {
        String unchanged = "nothing to roll back: " + stack.name() + " already matches revision " + target.number();
        for (StackRevision other : stack.revisions().reversed()) {
            if (other.result() == StackRevision.Result.SETTLED && !Rollbacks.haveSameContent(state, other, target)) {
                return unchanged + ". The last converged revision that differs is " + other.number()
                        + "; restore it with: " + Rollbacks.command(stack, other);
            }
        }
        return unchanged + ", and no converged revision in its history differs";
    }

    /** Whether the revision is an automatic rollback that has left a definition or a secret of the failed release in place. */
    private static boolean isPartialRollback(Release release, StackRevision target) {
        return release.revision().origin().rollback().isPresent()
                && release.services().map(release.cluster()::spec).anyMatch(release::usesDefaultAction)
                && !Rollbacks.haveSameContent(release.cluster(), release.revision(), target);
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
