package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.release.Release;
import io.stackctl.release.ReservedSpecs;
import io.stackctl.rollout.MigratedSchema;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Plans what the cluster does by itself when a release fails. */
public final class FailedRelease {
    private FailedRelease() {}

    /**
     * Plans the rollback of a failed release. The stack must have a settled revision to return to. As in a detached
     * deploy, tasks that cannot be placed stay pending.
     */
    public static Planned rollBack(Release release, Instant now, Ids ids, CreationOrder born) {
        StackRevision target = release.rollbackTarget().orElseThrow();
        Optional<ServiceFailure> failure = latestFailure(release);
        String message = "revision " + release.revision().number() + " failed"
                + failure.map(found -> ": service " + found.service() + ": "
                                + TaskError.redactProbeOutput(found.cause().text()))
                        .orElse("")
                + "; rolled back to revision " + target.number();
        var origin = RollbackOrigins.automatic(
                release, failure.map(ServiceFailure::service), failure.map(ServiceFailure::cause));
        var context = new PlanContext(now, ids, release.revision().author(), message, Optional.empty(), origin);
        var draft = PlanDraft.ofRevision(release.cluster(), release.stack(), new DeployOptions(true, true), context);
        return new RollbackPlanner(draft, born).plan(release, target, RollbackPolicy.automatic(release));
    }

    /**
     * Takes the service out of the running rollback: it gets its new definition again, and the revision says why.
     *
     * @param tried whether the old version has failed, rather than found no way to start beside the new one
     */
    public static List<Change> keepAfterTrial(
            MigratedSchema schema, Service live, Progress progress, boolean tried, Instant now) {
        ClusterState state = schema.state();
        Stack stack = schema.stack();
        SpecKey key = schema.failed().specOf(live.id()).orElseThrow();
        ServiceSpec spec = state.spec(key).withMode(state.spec(live).mode());
        var context = new PlanContext(now, () -> "unused", "", "", Optional.empty());
        var draft = PlanDraft.ofRevision(state, stack, new DeployOptions(false, true), context);
        Service kept = live.back(spec.equals(state.spec(key)) ? key.version() : draft.nextVersion(live), progress, now)
                .withPrevious(live.version());
        draft.put(PlannedService.changed(state, live, kept, spec));

        StackRevision rollback = stack.revisions().getLast();
        var services = new TreeMap<>(rollback.services());
        services.put(draft.shortName(live.name()), key);
        String note = KeptServices.notRolledBack(
                List.of(live.name()),
                tried
                        ? "its old version failed, and the migration has completed"
                        : new KeptServices.Reason.Migrated().text(false));
        draft.changes.add(new Change.PutStack(
                Revisions.replaceCurrent(stack, rollback.withServices(services).withNote(note))));
        return List.copyOf(draft.changes);
    }

    /** The tasks whose end decides whether {@link #rollBack} may return their services to the old image. */
    public static List<Task> undecidedWriters(Release release) {
        return KeptServices.undecidedWriters(release, RollbackPolicy.automatic(release));
    }

    /**
     * Fails a release that is preparing. Pre-deploy commands that have started run to completion; the others are removed. Without an
     * earlier revision, the release stays failed and its dependencies keep running.
     */
    public static List<Change> cancel(Release release, String reason, Instant now, Ids ids) {
        return cancel(release, reason, RevisionOrigin.AutomaticRollback.unexplained(reason), now, ids);
    }

    /** Fails the release because the rollout of {@code service}, a pre-deploy job or its dependency, has failed. */
    public static List<Change> cancel(Release release, Service service, Instant now, Ids ids) {
        RolloutCause cause = Release.failure(service).orElseThrow().cause();
        String reason = "service " + service.name() + ": " + TaskError.redactProbeOutput(cause.text());
        return cancel(
                release,
                reason,
                RollbackOrigins.automatic(release, Optional.of(service.name()), Optional.of(cause)),
                now,
                ids);
    }

    private static List<Change> cancel(Release release, String reason, RevisionOrigin origin, Instant now, Ids ids) {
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
        var base = cancellationTarget(release);
        if (base.isEmpty()) {
            changes.add(new Change.PutStack(stack));
            return changes;
        }
        var message = "revision " + revision.number() + " failed: " + reason + "; revision "
                + base.get().number() + " was left unchanged";
        var context = new PlanContext(now, ids, revision.author(), message, Optional.empty(), origin);
        var draft = PlanDraft.ofRevision(release.cluster(), stack, new DeployOptions(false, true), context);
        var born = new CreationOrder(release.cluster().revision().next(), 0);
        var _ = new RollbackPlanner(draft, born)
                .plan(
                        new Release(release.cluster(), stack, revision),
                        base.get(),
                        RollbackPolicy.cancellation(base.get()));
        changes.addAll(draft.changes);
        return changes;
    }

    static Stack withFailedRevision(Release release) {
        return Revisions.replaceCurrent(
                release.stack(),
                release.revision().with(StackRevision.Result.FAILED).withRest(Optional.empty()));
    }

    /** A cancellation returns to the previous revision even if that is unfinished: a held canary stays held. */
    static Optional<StackRevision> cancellationTarget(Release release) {
        return release.stack().revisions().reversed().stream()
                .skip(1)
                .findFirst()
                .filter(before -> before.result() != StackRevision.Result.FAILED)
                .or(release::rollbackTarget);
    }

    private record ServiceFailure(String service, RolloutCause cause, boolean paused, Instant at) {}

    /**
     * Returns the failure of the service that failed last. That service is paused, or is already rolling back if
     * an earlier stackctl version stored the state.
     */
    private static Optional<ServiceFailure> latestFailure(Release release) {
        var failures = new ArrayList<ServiceFailure>();
        for (var entry : release.revision().services().entrySet()) {
            Optional<Service> service = release.service(entry.getValue().service());
            if (service.isPresent()) {
                failure(entry.getKey(), service.get().progress()).ifPresent(failures::add);
            }
        }
        return failures.stream()
                .max(Comparator.comparing(ServiceFailure::paused).thenComparing(ServiceFailure::at));
    }

    private static Optional<ServiceFailure> failure(String service, Progress progress) {
        return switch (progress) {
            case Progress.Paused paused
            when !paused.userRequested() -> Optional.of(new ServiceFailure(service, paused.cause(), true, paused.at()));
            case Progress.Rolling rolling ->
                rolling.cause().map(cause -> new ServiceFailure(service, cause, false, rolling.startedAt()));
            case Progress.RolledBack(var cause, var at) -> Optional.of(new ServiceFailure(service, cause, false, at));
            case Progress.Paused _, Progress.Settled _ -> Optional.empty();
        };
    }
}
