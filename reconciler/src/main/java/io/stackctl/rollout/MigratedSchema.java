package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.release.Rollbacks;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * After a migration, the old version of a service may refuse the schema. An automatic rollback then keeps the serving tasks
 * of the new version until an old task has shown that it still works.
 *
 * @param failed the revision whose release failed
 * @param target the revision that its rollback restores
 */
public record MigratedSchema(ClusterState state, Stack stack, StackRevision failed, StackRevision target) {
    /** Present if the service is rolling back with the automatic rollback of its stack. */
    public static Optional<MigratedSchema> during(ClusterState state, Service service) {
        if (!service.progress().isUnfinishedRollback()) {
            return Optional.empty();
        }
        return Release.of(state, service)
                .filter(release -> release.undecided()
                        && release.revision().origin().rollback().isPresent())
                .flatMap(release -> Rollbacks.revision(
                                release.stack(), release.revision().number() - 1)
                        .flatMap(failed -> release.revision()
                                .restores()
                                .flatMap(number -> Rollbacks.revision(release.stack(), number))
                                .map(target -> new MigratedSchema(state, release.stack(), failed, target))));
    }

    /** Whether the service serves only with its new version, and a migration has completed since its old one last started. */
    public boolean needsTrial(Service service) {
        return protectedTasks(service).findAny().isPresent()
                && tasks(service).noneMatch(task -> isOlder(task) && serves(task))
                && hasMigrated();
    }

    /**
     * The serving tasks of the failed release, unless its file or deploy has asked for the rollback. Beside a task that has
     * failed, one counts only if it has outlasted its monitor period.
     */
    public Stream<Task> protectedTasks(Service service) {
        ServiceSpec spec = failed.specOf(service.id()).map(state::spec).orElse(null);
        if (spec == null
                || !spec.update().onFailureUnset()
                || failed.onFailure().isPresent()
                || !SlotHealth.isLongRunning(spec)
                || Migrations.isMigration(state, service)) {
            return Stream.empty();
        }
        Optional<Task> failure = firstFailure(service);
        return tasks(service)
                .filter(task -> isOfRelease(task)
                        && serves(task)
                        && failure.map(ended -> !provenAt(task, spec.update())
                                        .isAfter(ended.status().at()))
                                .orElse(true));
    }

    /** The first task of the release's version that failed. */
    public Optional<Task> firstFailure(Service service) {
        return tasks(service)
                .filter(task -> isOfRelease(task) && task.phase().failure())
                .min(Comparator.comparing(Task::creationOrder));
    }

    /** When each old task that the rollback has started, and that serves, will have outlasted its monitor period. */
    public Stream<Instant> proofs(Service service) {
        return tasks(service)
                .filter(task -> !isOfRelease(task) && serves(task))
                .map(task -> provenAt(task, state.spec(service).rollback()));
    }

    private static Instant provenAt(Task task, Rollout policy) {
        return task.status().runningSince().orElse(task.status().at()).plus(policy.monitor());
    }

    /** Whether the task has served since before the failed release. */
    private boolean isOlder(Task task) {
        return !isOfRelease(task) && task.createdAt().isBefore(began());
    }

    private boolean isOfRelease(Task task) {
        ServiceSpec spec = state.spec(task.spec());
        return target.specOf(task.service())
                        .map(state::spec)
                        .filter(earlier -> !earlier.keepsTasksOf(spec))
                        .isPresent()
                && !task.createdAt().isBefore(began())
                && stack.revisions().stream()
                        .filter(later -> later.number() > target.number() && later.number() <= failed.number())
                        .flatMap(later -> later.specOf(task.service()).stream())
                        .anyMatch(key -> state.spec(key).keepsTasksOf(spec));
    }

    /** A run that the target's own spec repeats changes no schema. */
    private boolean hasMigrated() {
        return state.services()
                .values()
                .filter(service -> service.stack().equals(Optional.of(stack.id())))
                .flatMap(this::tasks)
                .filter(task ->
                        task.phase() == Phase.COMPLETE && !task.createdAt().isBefore(began()))
                .anyMatch(task -> {
                    ServiceSpec spec = state.spec(task.spec());
                    return spec.schedule().isEmpty()
                            && (spec.mode().job() || spec.restart().condition() != Restart.Condition.ANY)
                            && target.specOf(task.service())
                                    .filter(key -> state.spec(key).keepsTasksOf(spec))
                                    .isEmpty();
                });
    }

    /** An unfinished release that this one has superseded may have run the migration. */
    private Instant began() {
        return stack.revisions().stream()
                .filter(later -> later.number() > target.number())
                .findFirst()
                .orElse(failed)
                .at();
    }

    private Stream<Task> tasks(Service service) {
        return state.tasks().of(service.id()).values();
    }

    private static boolean serves(Task task) {
        return task.alive() && task.occupiesSlot() && task.isHealthyInRotation();
    }
}
