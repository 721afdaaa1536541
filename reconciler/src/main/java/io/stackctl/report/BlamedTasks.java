package io.stackctl.report;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.report.ReleaseFacts.WitnessedTask;
import io.stackctl.rollout.IgnoredFailures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the task that explains a failure, among those that exist and those that a waiting command has seen. The task
 * history also holds the failures of earlier releases, so no lookup falls back to whichever task failed last.
 */
final class BlamedTasks {
    private static final Comparator<WitnessedTask> BY_AGE =
            Comparator.comparing(found -> found.task().creationOrder());

    private final List<ServiceState> services;
    private final List<WitnessedTask> witnessed;
    private @Nullable Map<String, List<WitnessedTask>> byService;

    BlamedTasks(List<ServiceState> services, List<WitnessedTask> witnessed) {
        this.services = services;
        this.witnessed = witnessed;
    }

    Optional<WitnessedTask> named(String id) {
        Optional<WitnessedTask> named =
                all().filter(found -> found.task().id().value().equals(id)).findFirst();
        // A rollout names the replacement of a failed task if the task history has dropped that task.
        return named.filter(found -> replacesFailure(found.task()))
                .flatMap(replacement -> all().filter(found -> isFailureBefore(found.task(), replacement.task()))
                        .max(BY_AGE))
                .or(() -> named);
    }

    private static boolean replacesFailure(Task task) {
        return task.phase() != Phase.COMPLETE && task.attempts().early() > 0 && !isFailing(task);
    }

    private static boolean isFailureBefore(Task task, Task replacement) {
        return task.phase().failure()
                && task.spec().equals(replacement.spec())
                && task.slot().equals(replacement.slot());
    }

    /** The task behind the cause that the service's rollout has recorded. */
    Optional<WitnessedTask> ofRollout(ServiceState service, RolloutCause cause) {
        Optional<WitnessedTask> named = cause.failedTask().flatMap(this::named);
        if (named.isPresent() || !(service.service().progress() instanceof Progress.Paused paused)) {
            return named;
        }
        if (cause.failedTask().isPresent()) {
            // A paused rollout keeps restarting its task, and those attempts push the first one out of the history.
            return unrecovered(
                    service,
                    task -> hasCurrentSpec(task, service) && !task.status().at().isBefore(paused.at()));
        }
        return countsTasks(cause) ? unrecovered(service, task -> hasCurrentSpec(task, service)) : Optional.empty();
    }

    /** The task behind a cause that names none, in the revision that {@code rollback} undid. */
    Optional<WitnessedTask> ofUndone(ServiceState service, RolloutCause cause, Stack stack, StackRevision rollback) {
        if (!countsTasks(cause)) {
            return Optional.empty();
        }
        return of(service)
                .filter(found -> isFailing(found.task()) && belongsToUndone(found, stack, rollback))
                .max(BY_AGE);
    }

    Optional<WitnessedTask> latestFailureOf(ServiceState service, SpecKey spec) {
        return of(service)
                .filter(found -> isFailing(found.task()) && found.task().spec().equals(spec))
                .max(BY_AGE);
    }

    /** Other causes, such as a closed port, are not the failure of any task. */
    private static boolean countsTasks(RolloutCause cause) {
        return cause instanceof RolloutCause.RollbackRefused refused
                ? countsTasks(refused.failure())
                : cause instanceof RolloutCause.TasksNotStarted;
    }

    private static boolean belongsToUndone(WitnessedTask found, Stack stack, StackRevision rollback) {
        Task task = found.task();
        if (task.createdAt().isAfter(rollback.at())) {
            return false;
        }
        // No revision lists a pre-deploy job, but each release that runs it gives it a new spec.
        if (found.service().service().preDeploy()) {
            return hasCurrentSpec(task, found.service());
        }
        return !rollback.specs().contains(task.spec())
                && stack.revisions().stream()
                        .anyMatch(revision -> revision.number() == rollback.number() - 1
                                && revision.specs().contains(task.spec()));
    }

    /** The latest failure in a slot that does not serve the current version yet. */
    Optional<WitnessedTask> stillFailing() {
        return services.stream()
                .flatMap(service -> unrecovered(service, task -> hasCurrentSpec(task, service)).stream())
                .max(BY_AGE);
    }

    /** The latest of the matching failures that is still the reason why its slot does not work. */
    Optional<WitnessedTask> unrecovered(ServiceState service, Predicate<Task> filter) {
        return existing(service)
                .filter(found -> isFailing(found.task()) && filter.test(found.task()))
                .sorted(BY_AGE.reversed())
                .filter(found -> !isOvertaken(found.task(), service))
                .findFirst();
    }

    /** A rollback returns to an old spec, whose failures from before the undone release must not count. */
    private static boolean isOvertaken(Task failed, ServiceState service) {
        return service.tasks().stream()
                .filter(task -> task.slot().equals(failed.slot())
                        && task.creationOrder().compareTo(failed.creationOrder()) > 0)
                .anyMatch(task -> task.isHealthyInRotation()
                        || task.phase() == Phase.COMPLETE
                        || !(task.spec().equals(failed.spec()) || hasCurrentSpec(task, service)));
    }

    private static boolean hasCurrentSpec(Task task, ServiceState service) {
        return task.spec().equals(service.service().spec());
    }

    private static boolean isFailing(Task task) {
        return (task.phase().failure() && !IgnoredFailures.isMarked(task))
                || task.status().unhealthy()
                || (task.phase() == Phase.STARTING
                        && task.status().health().failedCheck().isPresent());
    }

    private Stream<WitnessedTask> of(ServiceState service) {
        if (byService == null) {
            var grouped = new TreeMap<String, List<WitnessedTask>>();
            all().forEach(found -> grouped.computeIfAbsent(found.service().name(), _ -> new ArrayList<>())
                    .add(found));
            byService = grouped;
        }
        return byService.getOrDefault(service.name(), List.of()).stream();
    }

    /** What was witnessed comes first, because a rollback clears the error of a task that it stops. */
    private Stream<WitnessedTask> all() {
        return Stream.concat(witnessed.stream(), services.stream().flatMap(BlamedTasks::existing));
    }

    private static Stream<WitnessedTask> existing(ServiceState service) {
        return service.tasks().stream().map(task -> new WitnessedTask(service, task));
    }
}
