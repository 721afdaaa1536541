package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.AcceptedRevisions;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseState;
import io.stackctl.release.RollbackPurpose;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.RunTemplates;
import io.stackctl.release.SecretChanges;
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
        boolean needsUndo = (seen == current.revision().number() && hasFailed())
                || Rollbacks.unfinishedTarget(current.stack()).isPresent();
        Optional<String> reason = switch (purpose) {
            case RollbackPurpose.Latest _, RollbackPurpose.Previous _ -> Optional.empty();
            case RollbackPurpose.RefusedDeploy _ ->
                Optional.of("your last deploy of " + stack.name() + " was refused, so it left no release to undo");
            case RollbackPurpose.OwnRelease(var commit) -> doubtOfPipeline(commit);
        };
        return reason.filter(_ -> !needsUndo)
                .map(text -> new Refusal.Declined(
                        text,
                        previous()
                                .map(target -> new Refusal.Declined.WayBack(
                                        "To undo revision " + revision.number() + " anyway, run",
                                        Rollbacks.command(stack, target)))));
    }

    /** Only the services that the release changes count, and a manual update, which a rollback undoes alone. */
    private boolean hasFailed() {
        if (current.state() == ReleaseState.SETTLED) {
            return Rollbacks.hasFailedUpdate(current);
        }
        return current.revision().result() == StackRevision.Result.FAILED
                || current.owned()
                        .filter(service -> current.changes(service.id()))
                        .anyMatch(service -> Release.isFailing(state, service));
    }

    private Optional<String> doubtOfPipeline(Optional<String> commit) {
        boolean isOwn = commit.isPresent() && revision.gitRevision().equals(commit);
        if (!hasEndedInRollback()) {
            String job = commit.isPresent()
                    ? "is not of this job's commit"
                    : "this job has no Git commit to recognize it by";
            return Optional.of("revision " + revision.number() + " of " + stack.name() + " has not failed, and " + job
                            + ". With CI set, a plain rollback undoes only its own release")
                    .filter(_ -> !isOwn);
        }
        boolean undidOwn =
                undoneBy(revision).anyMatch(undone -> undone.gitRevision().equals(commit));
        return Optional.of("revision " + revision.number() + " of " + stack.name()
                        + " has returned to this job's commit, by undoing another")
                .filter(_ -> isOwn && !undidOwn);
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
        return hasEndedInRollback()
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
        Optional<SpecKey> key = revision.specOf(live.id());
        if (key.isEmpty()
                || !keepsWorking(live)
                || undoneBy(revision)
                        .noneMatch(undone -> undone.specOf(live.id()).equals(key))) {
            return false;
        }
        ServiceSpec spec = state.spec(key.get());
        return target.services().values().stream()
                .map(state::spec)
                .filter(earlier -> earlier.name().equals(live.name()))
                .noneMatch(earlier -> SecretChanges.withSecretsOf(spec, earlier)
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
                        && Rollbacks.isChangedByHand(current, live))
                .map(Service::name)
                .toList();
        return stillRuns(names, "a manual update from after the rollback", revision);
    }

    private Optional<Refusal.Declined> stillRuns(List<String> services, String what, StackRevision target) {
        if (services.isEmpty()) {
            return Optional.empty();
        }
        var wayBack = new Refusal.Declined.WayBack(
                "To restore revision " + target.number() + " completely, run", Rollbacks.command(stack, target));
        return Optional.of(new Refusal.Declined(
                KeptServices.subject(services) + (services.size() == 1 ? " still runs " : " still run ") + what,
                Optional.of(wayBack)));
    }
}
