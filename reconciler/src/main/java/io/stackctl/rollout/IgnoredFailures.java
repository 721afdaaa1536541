package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.SecretChanges;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An old migration may refuse the schema that a newer one has left, which must not fail a rollback. The leader marks such
 * a task when it ends. A marked task is not restarted, and counts as finished.
 */
public final class IgnoredFailures {
    private IgnoredFailures() {}

    public static boolean isMarked(Task task) {
        return task.phase() == Phase.FAILED && task.status().failureIgnored();
    }

    /** Whether the task has completed, or its failure is ignored. */
    public static boolean isFinished(Task task) {
        return task.phase() == Phase.COMPLETE || isMarked(task);
    }

    public static Task marked(Task task) {
        return task.reporting(task.status().withFailureIgnored());
    }

    /** Whether the task, which has just ended, should be marked. A task that its node rejected has refused nothing. */
    public static boolean appliesTo(ClusterState state, Service service, Task ended) {
        ServiceSpec spec = state.spec(service);
        if (ended.phase() != Phase.FAILED
                || service.preDeploy()
                || spec.schedule().isPresent()
                || SlotUpdates.isOutdated(state, spec, ended)) {
            return false;
        }
        Optional<Release> rollback = Release.of(state, service).filter(release -> hasRestoredSpec(release, service));
        boolean unproven = rollback.isPresent()
                ? restoresUnprovenRevision(rollback.get())
                : Release.of(state, service)
                        .filter(release -> hasUnprovenSpec(release, service) || hasNeverSucceeded(release, service))
                        .isPresent();
        if (unproven
                || !followsNewerCode(state, service, rollback)
                || rollback.filter(release -> Rollbacks.returnsToNewestDeploy(release.stack()))
                        .isPresent()) {
            return false;
        }
        boolean inRollback = belongsToRollback(service, ended);
        // The failures of a job with several completions are lost work, so they keep their retries.
        if (inRollback && spec.mode() instanceof Mode.ReplicatedJob job && job.completions() == 1) {
            return true;
        }
        // The schema stays ahead until the next release, and a start or a restart runs the migration again.
        return (inRollback || rollback.isPresent())
                && (Migrations.isMigration(state, service) || looksLikeMigration(state, service, ended));
    }

    /**
     * Whether the service ran, or was meant to run, another image, command or project file since the version that it has
     * again. Only then can a newer schema explain its failure; a revoked password cannot be ignored.
     */
    private static boolean followsNewerCode(ClusterState state, Service service, Optional<Release> rollback) {
        ServiceSpec spec = state.spec(service);
        Stream<Optional<SpecKey>> released = rollback.stream().flatMap(release -> {
            long restored =
                    Rollbacks.target(release.stack(), release.revision()).orElseThrow();
            return release.stack().revisions().stream()
                    .filter(later -> later.number() > restored)
                    .map(later -> later.services().values().stream()
                            .filter(key -> state.spec(key).name().equals(service.name()))
                            .findFirst());
        });
        // A rollback of the service alone names no revision, but the newer version's tasks and spec remain.
        Stream<Optional<SpecKey>> own = state.specs()
                .keys()
                .filter(key -> rollback.isEmpty()
                        && key.service().equals(service.id())
                        && key.version().compareTo(earliestVersion(state, service)) > 0)
                .map(Optional::of);
        return Stream.concat(released, own)
                .anyMatch(key -> key.map(state::spec)
                        .filter(newer -> code(newer).equals(code(spec)))
                        .isEmpty());
    }

    /** A rollback that keeps the current secrets gives the restored spec a new version. */
    private static SpecVersion earliestVersion(ClusterState state, Service service) {
        ServiceSpec spec = state.spec(service);
        return state.specs()
                .keys()
                .filter(key -> key.service().equals(service.id())
                        && SecretChanges.withSecretsOf(spec, state.spec(key)).keepsTasksOf(spec))
                .map(SpecKey::version)
                .min(Comparator.naturalOrder())
                .orElse(service.version());
    }

    private static List<Object> code(ServiceSpec spec) {
        ContainerSpec container = spec.container();
        List<FileReference> files = container.configs().stream()
                .filter(config -> ProjectLifecycle.applies(spec) || ArchiveConfigs.isArchive(config))
                .toList();
        return List.of(
                container.image(),
                container.command().entrypoint(),
                container.command().arguments(),
                files);
    }

    /**
     * A project may keep a migration that no service awaits. Only an earlier run shows that it is meant to exit. A worker may
     * have exited once too, but its last run ended because it was replaced, or it crashes long after its start.
     */
    private static boolean looksLikeMigration(ClusterState state, Service service, Task ended) {
        ServiceSpec spec = state.spec(service);
        if (!ProjectLifecycle.applies(spec)
                || spec.restart().condition() == Restart.Condition.ANY
                || !spec.ports().isEmpty()
                || SlotHealth.lifetime(ended).compareTo(Thresholds.LONGEST_REFUSAL) > 0) {
            return false;
        }
        return state.tasks()
                .of(service.id())
                .values()
                .filter(task -> task.phase() == Phase.COMPLETE || task.phase() == Phase.SHUTDOWN)
                .filter(task -> spec.keepsTasksOf(state.spec(task.spec())))
                .max(Comparator.comparing(Task::creationOrder))
                .filter(last -> last.phase() == Phase.COMPLETE)
                .isPresent();
    }

    /** In a stack, a migration that is not a job can outlast its own rollout. */
    private static boolean belongsToRollback(Service service, Task task) {
        return service.progress() instanceof Progress.RolledBack completed
                ? !task.createdAt().isAfter(completed.at())
                : service.progress().isUnfinishedRollback();
    }

    /** Whether the current revision is a rollback, and the service still has its spec, apart from restarts. */
    private static boolean hasRestoredSpec(Release release, Service service) {
        ServiceSpec spec = release.cluster().spec(service);
        return release.revision().restores().isPresent()
                && release.key(service.id())
                        .flatMap(release.cluster().specs()::get)
                        .filter(restored -> spec.keepsTasksOf(restored.withForceUpdate(spec.forceUpdate())))
                        .isPresent();
    }

    /** The migration of a revision that never converged may never have been applied. */
    private static boolean restoresUnprovenRevision(Release release) {
        return release.revision()
                .restores()
                .flatMap(number -> Rollbacks.revision(release.stack(), number))
                .filter(target -> target.result() != StackRevision.Result.SETTLED)
                .isPresent();
    }

    /** Without an earlier success there is no newer schema to refuse, and the dependents would start on none. */
    private static boolean hasNeverSucceeded(Release release, Service service) {
        boolean hasConverged = release.stack().revisions().stream()
                .anyMatch(revision -> revision.result() == StackRevision.Result.SETTLED
                        && Release.key(revision, service.id()).isPresent());
        return !hasConverged
                && release.cluster()
                        .tasks()
                        .of(service.id())
                        .values()
                        .noneMatch(task -> task.phase() == Phase.COMPLETE);
    }

    /** A rollback of the service alone names no revision, so the revisions that had its spec decide. */
    private static boolean hasUnprovenSpec(Release release, Service service) {
        ServiceSpec spec = release.cluster().spec(service);
        List<StackRevision> withSpec = release.stack().revisions().stream()
                .filter(revision -> Release.key(revision, service.id())
                        .flatMap(release.cluster().specs()::get)
                        .filter(earlier -> spec.keepsTasksOf(earlier.withForceUpdate(spec.forceUpdate())))
                        .isPresent())
                .toList();
        return withSpec.stream()
                        .anyMatch(revision ->
                                revision.number() < release.revision().number())
                && withSpec.stream().noneMatch(revision -> revision.result() == StackRevision.Result.SETTLED);
    }
}
