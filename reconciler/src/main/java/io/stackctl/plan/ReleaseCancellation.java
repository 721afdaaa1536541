package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.release.Release;
import io.stackctl.release.ReservedSpecs;
import io.stackctl.storage.WrittenStorage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Cancels a release while its pre-deploy commands are running. No working service has changed, so the stack returns to the
 * previous revision even if it has not settled: for example, a canary that awaited promotion still awaits it.
 * Dependencies that were created for the commands are removed. {@link DependencyRepairs} are kept, and become part of the
 * restored revision.
 */
public final class ReleaseCancellation {
    private ReleaseCancellation() {}

    /**
     * Plans {@code stackctl abort}, which also stops the running pre-deploy commands. Without an earlier revision, the
     * release is left as after a failed command.
     */
    static Planned abort(RevisionPlanner planner, Release release) {
        release.jobs().forEach(job -> planner.remove(job, true));
        List<String> lost = LostRuns.ofCanceled(release);
        Optional<StackRevision> base = revisionToRestore(release);
        if (base.isPresent()) {
            lost.forEach(planner::note);
            return restore(planner, release, release.stack(), base.get());
        }
        planner.draft.changes.add(new Change.PutStack(withFailedRevision(release)));
        long number = release.revision().number();
        String outcome =
                ("canceled revision %d of %s, which has no earlier revision to return to; the dependencies that"
                                + " were started for its x-pre-deploy commands keep running")
                        .formatted(number, release.stack().name());
        return planner.plan(
                number, number, Stream.concat(Stream.of(outcome), lost.stream()).toList());
    }

    private static Stack withFailedRevision(Release release) {
        return Revisions.replaceCurrent(
                release.stack(),
                release.revision().with(StackRevision.Result.FAILED).withRest(Optional.empty()));
    }

    /**
     * Fails the release. Pre-deploy commands that have started run to completion; the others are removed. Without an
     * earlier revision, the release stays failed and its dependencies keep running.
     */
    public static List<Change> failed(Release release, String reason, Instant now, Ids ids) {
        return failed(release, reason, RevisionOrigin.AutomaticRollback.unexplained(reason), now, ids);
    }

    /** Fails the release because the rollout of {@code service}, a pre-deploy job or its dependency, has failed. */
    public static List<Change> failed(Release release, Service service, Instant now, Ids ids) {
        RolloutCause cause = Release.failure(service).orElseThrow().cause();
        String reason = "service " + service.name() + ": " + TaskError.redactProbeOutput(cause.text());
        return failed(
                release,
                reason,
                RollbackOrigins.automatic(release, Optional.of(service.name()), Optional.of(cause)),
                now,
                ids);
    }

    private static List<Change> failed(Release release, String reason, RevisionOrigin origin, Instant now, Ids ids) {
        var revision = release.revision();
        var stack = withFailedRevision(release);
        var changes = new ArrayList<Change>();
        release.jobs()
                .filter(job -> !ReservedSpecs.isFinishedJob(job)
                        && release.cluster()
                                .tasks()
                                .of(job.id())
                                .values()
                                .noneMatch(task -> task.desired() == Desired.COMPLETE))
                .forEach(job -> changes.add(new Change.PutService(job.markedForRemoval(now))));
        var base = revisionToRestore(release);
        if (base.isEmpty()) {
            changes.add(new Change.PutStack(stack));
            return changes;
        }
        var message = "revision " + revision.number() + " failed: " + reason + "; revision "
                + base.get().number() + " was left unchanged";
        var context = new PlanContext(now, ids, revision.author(), message, Optional.empty(), origin);
        var draft = PlanDraft.ofRevision(release.cluster(), stack, new DeployOptions(false, true), context);
        restore(
                new RevisionPlanner(
                        draft, new CreationOrder(release.cluster().revision().next(), 0)),
                release,
                stack,
                base.get());
        changes.addAll(draft.changes);
        return changes;
    }

    private static Optional<StackRevision> revisionToRestore(Release release) {
        return release.stack().revisions().reversed().stream()
                .skip(1)
                .findFirst()
                .filter(before -> before.result() != StackRevision.Result.FAILED)
                .or(release::rollbackTarget);
    }

    private static Planned restore(RevisionPlanner planner, Release release, Stack stack, StackRevision base) {
        var services = planner.draft.services;
        services.putAll(base.services());
        SortedSet<String> repairs = DependencyRepairs.recorded(release);
        release.revision()
                .services()
                .forEach((name, key) -> release.service(key.service()).ifPresent(live -> {
                    boolean applied =
                            !live.updatedAt().isBefore(release.revision().at())
                                    && live.spec().equals(key);
                    if (Release.key(base, live.id()).isPresent()) {
                        if (repairs.contains(live.name())
                                && DependencyRepairs.isApplied(release.cluster(), live, key)) {
                            planner.keepRepair(live, release.revision().number());
                        } else if (applied && PreDeployDependencies.isNew(release, key)) {
                            keepOrRollBack(planner, release, base, live);
                        }
                    } else if (!live.createdAt().isBefore(release.revision().at())) {
                        planner.remove(live, true);
                    }
                }));
        return planner.planRestore(
                stack, base, base.onFailure().filter(_ -> base.result() != StackRevision.Result.SETTLED));
    }

    /**
     * Handles a dependency that was updated early for the pre-deploy commands. It keeps its new spec, unless that spec
     * writes to storage that another service writes to in the restored revision; then it is rolled back.
     */
    private static void keepOrRollBack(RevisionPlanner planner, Release release, StackRevision base, Service live) {
        var state = release.cluster();
        var slot = new Slot.Replica(1);
        var before = Release.key(base, live.id()).orElseThrow();
        boolean storageConflict = WrittenStorage.of(state.spec(live), slot).stream()
                .filter(storage -> !storage.isWrittenBy(state.spec(before), slot))
                .anyMatch(storage ->
                        base.services().values().stream().anyMatch(key -> storage.isWrittenBy(state.spec(key), slot)));
        if (storageConflict) {
            planner.rollBack(live, before, state.spec(before), new RolloutCause.ReleaseCanceled(base.number()), false);
        } else {
            planner.draft.services.put(planner.draft.shortName(live.name()), live.spec());
        }
    }
}
