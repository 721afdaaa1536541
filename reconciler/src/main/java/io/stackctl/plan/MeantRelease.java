package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.AcceptedRevisions;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseState;
import io.stackctl.release.RollbackPurpose;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.RunTemplates;
import io.stackctl.release.SecretChanges;
import io.stackctl.rollout.MigratedSchema;
import io.stackctl.rollout.Migrations;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges the release that a rollback without a revision number is about: whether it is the caller's, and whether it is gone. */
final class MeantRelease {
    private final ClusterState state;
    private final Release current;

    /** The stack without the revisions that only prepared a {@code run}. */
    private final Stack stack;

    private final StackRevision revision;

    MeantRelease(Release current) {
        this.state = current.cluster();
        this.current = current;
        this.stack = RunTemplates.beforeRuns(state, current.stack());
        this.revision = stack.revisions().getLast();
    }

    /** Why the current release may not be the one that the caller means. {@code seen} is the revision that the caller found. */
    Optional<Refusal.Declined> doubt(RollbackPurpose purpose, long seen) {
        boolean moved = seen != current.revision().number();
        boolean needsUndo = (!moved && hasFailed())
                || Rollbacks.unfinishedTarget(current.stack()).isPresent();
        Optional<String> reason = switch (purpose) {
            case RollbackPurpose.Previous _ -> Optional.empty();
            case RollbackPurpose.Latest _ -> undoneUpdate().filter(_ -> !needsUndo);
            case RollbackPurpose.RefusedDeploy _ ->
                Optional.of("your last deploy of " + stack.name() + " was refused, so it left no release to undo")
                        .filter(_ -> !needsUndo);
            case RollbackPurpose.OwnRelease(var commit) ->
                Rollbacks.revision(stack, seen)
                        .filter(found -> moved
                                && found.result() == StackRevision.Result.SETTLED
                                && found.restores().isEmpty()
                                && !isOf(found, commit))
                        .map(found -> notOwn(found, commit))
                        .or(() -> doubtOfPipeline(commit).filter(_ -> !needsUndo));
        };
        return reason.map(this::declined);
    }

    private Refusal.Declined declined(String reason) {
        return new Refusal.Declined(
                reason,
                previous()
                        .map(target -> new Refusal.Declined.Alternative(
                                "To roll back to revision " + target.number() + " anyway, run",
                                Rollbacks.command(stack, target))));
    }

    /** The caller may mean that update, which needs no rollback, or the release before it. */
    private Optional<String> undoneUpdate() {
        return current.services()
                .filter(service -> current.state() == ReleaseState.SETTLED
                        && !hasEndedInRollback()
                        && !Rollbacks.hasFailedUpdate(current)
                        && Rollbacks.isUndoingUpdate(current, service))
                .findFirst()
                .map(service -> "the latest change of " + stack.name() + " was an update of " + service.name()
                        + ", which has already rolled itself back");
    }

    /** Whether such a service returns to its old version is not known yet, and joining that rollback could not promise it. */
    Optional<Refusal.Declined> trial() {
        List<String> names = current.services()
                .filter(live -> MigratedSchema.during(state, live)
                        .filter(schema -> schema.needsTrial(live))
                        .isPresent())
                .map(Service::name)
                .toList();
        return restored()
                .filter(_ -> !names.isEmpty())
                .map(target -> new Refusal.Declined(
                        "the automatic rollback is still trying the old version of " + KeptServices.subject(names)
                                + " after a migration",
                        Optional.of(new Refusal.Declined.Alternative(
                                "To roll back without that trial, run", Rollbacks.command(stack, target)))));
    }

    /** Only the services that the release changes count, and a manual update, which a rollback undoes alone. */
    private boolean hasFailed() {
        if (current.state() == ReleaseState.SETTLED) {
            return current.services()
                    .anyMatch(service ->
                            (Rollbacks.beforeUnfinishedUpdate(current, service).isPresent()
                                            && Release.isFailing(state, service))
                                    || (Rollbacks.isUndoingUpdate(current, service)
                                            && service.progress().isUnfinishedRollback()));
        }
        return current.revision().result() == StackRevision.Result.FAILED
                || current.owned()
                        .filter(service -> current.changes(service.id()))
                        .anyMatch(service -> Release.isFailing(state, service));
    }

    private Optional<String> doubtOfPipeline(Optional<String> commit) {
        return hasEndedInRollback()
                ? returnTo(commit)
                : Optional.of(notOwn(revision, commit)).filter(_ -> !isOf(revision, commit));
    }

    private static boolean isOf(StackRevision release, Optional<String> commit) {
        return commit.isPresent() && release.gitRevision().equals(commit);
    }

    private String notOwn(StackRevision release, Optional<String> commit) {
        return "revision " + release.number() + " of " + stack.name() + " has not failed, and "
                + (commit.isPresent() ? "is not of this job's commit" : "this job has no Git commit to recognize it by")
                + ". With CI set, a plain rollback undoes only its own release";
    }

    private Optional<String> returnTo(Optional<String> commit) {
        return Optional.of("revision " + revision.number() + " of " + stack.name()
                        + " has returned to this job's commit, by undoing another")
                .filter(_ -> isOf(revision, commit)
                        && undoneBy(revision).findAny().isPresent()
                        && undoneBy(revision).noneMatch(undone -> isOf(undone, commit)));
    }

    /** Undoing another pipeline's failed release may bring back the very one that the job wants gone. */
    Optional<Refusal.Declined> restoredOwn(RollbackPurpose purpose) {
        return purpose instanceof RollbackPurpose.OwnRelease(var commit)
                ? returnTo(commit).map(this::declined)
                : Optional.empty();
    }

    /** Unlike a rollback to a newer release, such a rollback is never undone without {@code --to}. */
    private boolean hasEndedInRollback() {
        return Rollbacks.isFinished(state, stack)
                || (revision.origin().rollback().isPresent() && revision.result() == StackRevision.Result.SETTLED);
    }

    /** The deploys between a rollback and its target. */
    private Stream<StackRevision> undoneBy(StackRevision rollback) {
        long restored = Rollbacks.target(stack, rollback).orElse(rollback.number());
        return stack.revisions().stream()
                .filter(other -> other.number() > restored && other.number() < rollback.number());
    }

    private Optional<StackRevision> previous() {
        return hasEndedInRollback() || Rollbacks.unfinishedTarget(stack).isPresent()
                ? Rollbacks.lastDifferentBefore(state, stack, revision)
                : AcceptedRevisions.rollbackTarget(stack);
    }

    /** The revision that the current one restores, as far as the history still has it. */
    Optional<StackRevision> restored() {
        return Rollbacks.target(stack, revision)
                .or(revision::restores)
                .flatMap(number -> Rollbacks.revision(stack, number));
    }

    /** The services that the current rollback has left running on the undone release. A kept password does not count. */
    Optional<Refusal.Declined> remainder() {
        return restored().flatMap(target -> {
            List<String> names = current.services()
                    .filter(live -> isLeftOver(live, target))
                    .map(Service::name)
                    .toList();
            return stillRuns(names, "the release that revision " + revision.number() + " has undone", target);
        });
    }

    private boolean isLeftOver(Service live, StackRevision target) {
        ServiceSpec spec = revision.specOf(live.id()).map(state::spec).orElse(null);
        return spec != null
                && keepsWorking(live)
                && !hasVersion(target, spec)
                && undoneBy(revision).anyMatch(undone -> hasVersion(undone, spec));
    }

    /** Scaling, a restart and a new password make no other version. */
    private boolean hasVersion(StackRevision release, ServiceSpec spec) {
        return release.services().values().stream()
                .map(state::spec)
                .anyMatch(other -> other.name().equals(spec.name())
                        && SecretChanges.withSecretsOf(spec, other)
                                .withForceUpdate(spec.forceUpdate())
                                .keepsTasksOf(spec));
    }

    /** A migration or a job that has run serves nobody. */
    private boolean keepsWorking(Service live) {
        ServiceSpec spec = state.spec(live);
        return !live.stopped()
                && (spec.schedule().isPresent()
                        || (!spec.mode().job()
                                && !Migrations.isMigration(state, live)
                                && (Release.failure(live).isPresent()
                                        || state.tasks()
                                                .of(live.id())
                                                .values()
                                                .anyMatch(task -> task.alive() && task.occupiesSlot()))));
    }

    /** The manual updates since a finished rollback. The caller may mean those, and a repeated rollback would leave them. */
    Optional<Refusal.Declined> laterUpdate() {
        List<String> names = current.services()
                .filter(live -> hasEndedInRollback()
                        && live.updatedAt().isAfter(current.revision().at())
                        && Rollbacks.isManuallyChanged(current, live))
                .map(Service::name)
                .toList();
        return stillRuns(names, "a manual update from after the rollback", revision);
    }

    private Optional<Refusal.Declined> stillRuns(List<String> services, String what, StackRevision target) {
        if (services.isEmpty()) {
            return Optional.empty();
        }
        var policy = RollbackPolicy.requested(
                RollbackPolicy.Scope.STACK, RollbackPolicy.Caution.ALL_DATA, target.number(), false);
        String condition = KeptServices.of(current, target, policy).protectsData()
                ? ", if the old image can use the files that the new one may have upgraded"
                : "";
        var alternative = new Refusal.Declined.Alternative(
                "To restore revision " + target.number() + " completely" + condition + ", run",
                Rollbacks.command(stack, target));
        return Optional.of(new Refusal.Declined(
                KeptServices.subject(services) + (services.size() == 1 ? " still runs " : " still run ") + what,
                Optional.of(alternative)));
    }
}
