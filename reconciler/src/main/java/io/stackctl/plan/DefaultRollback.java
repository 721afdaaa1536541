package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StopCause;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.Release;
import io.stackctl.release.SecretChanges;
import io.stackctl.rollout.Migrations;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The automatic rollback that nobody has asked for. It must not repeat any work, or bring back what a user has retired. */
final class DefaultRollback {
    private final Release release;
    private final ClusterState state;
    private final StackRevision target;
    private final List<Service> failed;

    DefaultRollback(Release release) {
        this.release = release;
        this.state = release.cluster();
        this.target = release.rollbackTarget().orElseThrow();
        this.failed = failedServices(release);
    }

    private static List<Service> failedServices(Release release) {
        return release.services()
                .filter(service -> Release.failure(service).isPresent())
                .toList();
    }

    /** False if the deploy asks for the rollback, or a service that has failed, or that waits for one, does. */
    static boolean appliesTo(Release release) {
        ClusterState state = release.cluster();
        List<Service> failed = failedServices(release);
        boolean byDefault = failed.stream().map(state::spec).anyMatch(release::usesDefaultAction);
        boolean asked = release.services()
                .filter(service -> state.spec(service).update().onFailure() == Rollout.OnFailure.ROLLBACK
                        && release.changes(service.id()))
                .anyMatch(service -> failed.contains(service)
                        || KeptServices.dependencies(release, service).stream().anyMatch(failed::contains));
        return byDefault && !asked;
    }

    /**
     * Whether a service gets its earlier secret or password back. The old value may be revoked, and the new one mistyped, so a
     * service keeps the value with which it works. If it runs with neither, the new one is suspect only where it has failed.
     */
    boolean restores(String service, String secret) {
        Optional<Service> live =
                release.services().filter(found -> found.name().equals(service)).findFirst();
        if (live.filter(this::hasFailedItself).isPresent()) {
            return true;
        }
        List<Task> running = live.stream()
                .flatMap(this::tasks)
                .filter(task -> task.occupiesSlot() && task.phase() == Phase.RUNNING)
                .toList();
        if (!running.isEmpty()) {
            return running.stream()
                    .allMatch(task -> SecretChanges.replaced(state.spec(task.spec()), state.spec(live.orElseThrow()))
                            .anyMatch(secret::equals));
        }
        return failed.stream()
                .filter(this::hasFailedItself)
                .anyMatch(other -> earlierSpec(other).stream()
                                .flatMap(earlier -> SecretChanges.replaced(earlier, state.spec(other)))
                                .anyMatch(secret::equals)
                        || state.spec(other).container().secrets().stream()
                                .anyMatch(used -> used.name().equals(secret)));
    }

    private boolean hasFailedItself(Service live) {
        return Release.failure(live)
                .filter(paused -> !(paused.cause() instanceof RolloutCause.DependencyFailed))
                .isPresent();
    }

    /** Present if the service gets its earlier definition, but must not run it. */
    Optional<StopCause> stopCause(Service live) {
        if (live.stopped()) {
            return Optional.empty();
        }
        if (runsOnce(live)) {
            return Optional.of(new StopCause.AwaitsDeploy());
        }
        return Optional.of(StopCause.BY_USER)
                .filter(_ -> release.revision().started().contains(live.name()));
    }

    /** Whether the service is a job or a migration, which a change of its definition runs again. */
    boolean runsOnce(Service live) {
        ServiceSpec earlier = earlierSpec(live).orElseGet(() -> state.spec(live));
        if (earlier.schedule().isPresent()) {
            return false;
        }
        return earlier.mode().job()
                || (earlier.restart().condition() != Restart.Condition.ANY
                        && (Migrations.isMigration(state, live) || hasCompleted(live, earlier)));
    }

    /** If no service awaits a one-off command, only its last run shows that it is meant to exit. */
    private boolean hasCompleted(Service live, ServiceSpec earlier) {
        return earlier.ports().isEmpty()
                && tasks(live)
                        .filter(task ->
                                task.createdAt().isBefore(release.revision().at())
                                        && earlier.keepsTasksOf(state.spec(task.spec())))
                        .max(Comparator.comparing(Task::creationOrder))
                        .filter(last -> last.phase() == Phase.COMPLETE)
                        .isPresent();
    }

    /** Whether an unchanged migration that the release repeats would only run after the rollback. */
    boolean awaitsRun(Service live) {
        return live.progress() instanceof Progress.Rolling && runsOnce(live) && !hasBegun(live);
    }

    /** Whether the service's rollout still waits for its dependencies. */
    boolean isHeldBack(Service live) {
        return live.progress() instanceof Progress.Rolling
                && release.key(live.id()).isPresent()
                && !hasBegun(live)
                && !KeptServices.dependencies(release, live).isEmpty();
    }

    /** Whether the service may have started a task for the release. */
    boolean hasBegun(Service live) {
        return tasks(live)
                .filter(task -> !task.createdAt().isBefore(release.revision().at())
                        || (release.changes(live.id()) && task.version().equals(live.version())))
                .anyMatch(UpgradedStorage::mayHaveStarted);
    }

    private Stream<Task> tasks(Service live) {
        return state.tasks().of(live.id()).values();
    }

    private Optional<ServiceSpec> earlierSpec(Service live) {
        return target.specOf(live.id()).map(state::spec);
    }
}
