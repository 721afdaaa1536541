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
import io.stackctl.release.Rollbacks;
import io.stackctl.release.RunTemplates;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Chooses the target and the policy for {@code rollback} and {@code abort}, or finds that there is nothing to do. */
public final class StackRollback {
    private final ClusterState state;
    private final Release current;
    private final RollbackOptions options;
    private final PlanDraft draft;
    private final RollbackPlanner planner;

    private StackRollback(Release current, RollbackOptions options, PlanContext context) {
        this.state = current.cluster();
        this.current = current;
        this.options = options;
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
        return forIntent(state, name, intent, new RollbackOptions(allowPending, false, List.of(), false), context);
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

    /** Empty if there is no revision to return to. */
    private Optional<Planned> choose(RollbackIntent intent) {
        return switch (intent) {
            case RollbackIntent.ToRevision(long number) -> Optional.of(toRevision(current.stack(), number));
            case RollbackIntent.Abort _ -> toPrevious(current, Scope.RELEASE);
            case RollbackIntent.Back _ when options.followsRefusal() && isSound(current) -> afterRefusal(current);
            case RollbackIntent.BackFrom _ when options.followsRefusal() && isSound(current) -> afterRefusal(current);
            case RollbackIntent.Back _ -> sparingData(current).or(() -> back(current));
            case RollbackIntent.BackFrom seen -> sparingData(current).or(() -> backFrom(current, seen));
        };
    }

    private Planned plan(Release release, StackRevision target, Scope scope, Caution caution) {
        return planner.plan(
                release, target, RollbackPolicy.requested(scope, caution, target.number(), options.keepSecrets()));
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
                        .map(target ->
                                options.keepSecrets() ? restore(target) : plan(release, target, undone, Caution.NONE));
            case RESTORE ->
                AcceptedRevisions.rollbackTarget(RunTemplates.beforeRuns(state, release.stack()))
                        .map(this::restore);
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
    private Planned restore(StackRevision target) {
        Planned planned = plan(current, target, Scope.STACK, Caution.NONE);
        // The only change of a rollback that touches no service is its revision.
        if (planned instanceof Planned.Refused || draft.changes.size() > 1) {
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
     * Only {@code abort} and {@code --to} put an old image back on data that a failed release may have upgraded.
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
        if (restored.isPresent() ? restored.get() != target.number() : !release.undecided()) {
            return Optional.empty();
        }
        KeptServices kept = KeptServices.of(release, target, Caution.DATA);
        if (kept.isEmpty() && !isPartialRollback(release, target)) {
            return Optional.empty();
        }
        if (!release.undecided()) {
            String advice = kept.isEmpty()
                    ? "To restore the rest of it too, run: " + command(stack, target)
                    : "Note that " + kept.explanation();
            return hasFailedUpdate(current)
                    ? Optional.empty()
                    : Optional.of(unchanged("nothing to roll back: " + stack.name()
                            + " has already returned to revision " + target.number() + ". " + advice));
        }
        if (restored.isPresent() && release.services().noneMatch(RollbackActions::isPausedOrInCanary)) {
            return Optional.of(withoutRevision(stack, target.number()));
        }
        return Optional.of(plan(release, target, Scope.RELEASE_AND_UPDATES, Caution.DATA));
    }

    /** In {@code deploy || rollback}, a refused deploy has left nothing to undo, and the release before it is a good one. */
    private Optional<Planned> afterRefusal(Release release) {
        Stack stack = RunTemplates.beforeRuns(release.cluster(), release.stack());
        StackRevision current = stack.revisions().getLast();
        Optional<StackRevision> previous = current.restores().isPresent()
                ? lastDifferentBefore(release.cluster(), stack, current)
                : AcceptedRevisions.rollbackTarget(stack);
        String advice = previous.map(
                        target -> ". To undo revision " + current.number() + " anyway, run: " + command(stack, target))
                .orElse("");
        return Optional.of(unchanged("nothing to roll back: your last deploy of " + stack.name()
                + " was refused and changed nothing" + advice));
    }

    private Planned repeated(Stack stack) {
        StackRevision current = stack.revisions().getLast();
        String advice = lastDifferentBefore(state, stack, current)
                .map(older -> ". To go further back, run: " + command(stack, older))
                .orElse(", and its history has no earlier converged revision that differs");
        return unchanged("nothing to roll back: " + stack.name() + " already matches revision "
                + current.restores().orElseThrow() + advice);
    }

    private Planned toRevision(Stack stack, long number) {
        for (StackRevision revision : stack.revisions()) {
            if (revision.number() == number) {
                return restore(revision);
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
                && isFinishedRollback(release.cluster(), RunTemplates.beforeRuns(release.cluster(), asSeen))) {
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
        if (release.state() == ReleaseState.SETTLED && hasFailedUpdate(release)) {
            return Optional.of(complete(release, release.revision().number()));
        }
        Stack deployed = RunTemplates.beforeRuns(release.cluster(), release.stack());
        if (isFinishedRollback(release.cluster(), deployed)) {
            return Optional.of(repeated(deployed));
        }
        return toPrevious(release, Scope.RELEASE_AND_UPDATES);
    }

    private Planned continueTo(Release release, long target) {
        boolean restoresTarget = release.revision().restores().equals(Optional.of(target))
                && !(release.revision().origin() instanceof RevisionOrigin.ManualChange);
        return restoresTarget ? complete(release, target) : toRevision(release.stack(), target);
    }

    private static boolean hasFailedUpdate(Release release) {
        return release.services()
                .anyMatch(service ->
                        Rollbacks.beforeUnfinishedUpdate(release, service).isPresent()
                                || Rollbacks.isUndoingUpdate(release, service));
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

    /** Whether the release has neither a failure to undo, nor an unfinished rollback to continue. */
    private static boolean isSound(Release release) {
        return release.revision().result() != StackRevision.Result.FAILED
                && Rollbacks.unfinishedTarget(release.stack()).isEmpty()
                && release.owned()
                        .noneMatch(service ->
                                !service.preDeploy() && Release.failure(service).isPresent());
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

    private static boolean haveSameContent(ClusterState state, StackRevision first, StackRevision second) {
        return specs(state, first).equals(specs(state, second))
                && new TreeSet<>(first.networks()).equals(new TreeSet<>(second.networks()))
                && new TreeSet<>(first.secrets()).equals(new TreeSet<>(second.secrets()))
                && new TreeSet<>(first.configs()).equals(new TreeSet<>(second.configs()));
    }

    private static List<ServiceSpec> specs(ClusterState state, StackRevision revision) {
        return revision.services().values().stream().map(state::spec).toList();
    }

    private static String nothingToRollBack(ClusterState state, Stack stack, StackRevision target) {
        String unchanged = "nothing to roll back: " + stack.name() + " already matches revision " + target.number();
        for (StackRevision other : stack.revisions().reversed()) {
            if (other.result() == StackRevision.Result.SETTLED && !haveSameContent(state, other, target)) {
                return unchanged + ". The last converged revision that differs is " + other.number()
                        + "; restore it with: " + command(stack, other);
            }
        }
        return unchanged + ", and no converged revision in its history differs";
    }

    /** Whether the revision is an automatic rollback that has left a definition or a secret of the failed release in place. */
    private static boolean isPartialRollback(Release release, StackRevision target) {
        return release.revision().origin().rollback().isPresent()
                && release.services().map(release.cluster()::spec).anyMatch(release::usesDefaultAction)
                && !haveSameContent(release.cluster(), release.revision(), target);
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
