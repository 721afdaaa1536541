package io.stackctl.report;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.release.rollback.Rollbacks;
import io.stackctl.report.ReleaseFacts.WitnessedTask;
import io.stackctl.rollout.IgnoredFailures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the task that explains a failure, among those that exist and those that a waiting command has seen. */
final class BlamedTasks {
    private static final Comparator<WitnessedTask> BY_AGE =
            Comparator.comparing(found -> found.task().creationOrder());

    private final ReleaseFacts facts;
    private @Nullable Map<String, List<WitnessedTask>> byService;

    BlamedTasks(ReleaseFacts facts) {
        this.facts = facts;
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
        return task.alive() && task.attempts().early() > 0 && !isFailing(task);
    }

    private static boolean isFailureBefore(Task task, Task replacement) {
        return task.phase().failure()
                && task.spec().equals(replacement.spec())
                && task.slot().equals(replacement.slot());
    }

    /** The latest failure of the version whose rollout has stopped. */
    Optional<WitnessedTask> latestFailure(ServiceState service) {
        return of(service)
                .filter(found -> isFailing(found.task()) && belongsToStoppedRollout(found, service.service()))
                .max(BY_AGE);
    }

    private boolean belongsToStoppedRollout(WitnessedTask found, Service service) {
        boolean current = found.task().version().equals(service.version());
        if (service.progress() instanceof Progress.Paused) {
            return current;
        }
        return !current || (facts.witnessed().contains(found) && isNew(found.task()) && !belongsToRollback(found));
    }

    /** The service's latest failure in the revision that the rollback undid. */
    Optional<WitnessedTask> latestUndone(ServiceState service, Stack stack, StackRevision rollback) {
        return of(service)
                .filter(found -> isFailing(found.task()) && belongsToUndone(found.task(), stack, rollback))
                .max(BY_AGE);
    }

    private static boolean belongsToUndone(Task task, Stack stack, StackRevision rollback) {
        return !rollback.services().containsValue(task.spec())
                && stack.revisions().stream()
                        .anyMatch(revision -> revision.number() == rollback.number() - 1
                                && revision.services().containsValue(task.spec()));
    }

    /** The first task of the awaited release that was seen to fail during a rollout. */
    Optional<WitnessedTask> firstWitnessed() {
        return facts.witnessed().stream()
                .filter(found -> isFailing(found.task())
                        && isNew(found.task())
                        && !belongsToRollback(found)
                        && !(found.service().service().progress() instanceof Progress.Settled))
                .findFirst();
    }

    /** The latest failure in a slot that does not serve the current version yet. */
    Optional<WitnessedTask> stillFailing() {
        return existing()
                .filter(found -> isFailing(found.task())
                        && found.task()
                                .version()
                                .equals(found.service().service().version())
                        && !hasRecovered(found))
                .max(BY_AGE);
    }

    private static boolean hasRecovered(WitnessedTask failed) {
        return failed.service().tasks().stream()
                .anyMatch(task -> task.slot().equals(failed.task().slot())
                        && task.creationOrder().compareTo(failed.task().creationOrder()) > 0
                        && (task.serving() instanceof Serving.In || task.phase() == Phase.COMPLETE));
    }

    private static boolean belongsToRollback(WitnessedTask found) {
        Service service = found.service().service();
        return Rollbacks.direction(service).equals(Optional.of(Progress.Direction.BACK))
                && found.task().version().equals(service.version());
    }

    private boolean isNew(Task task) {
        return task.creationOrder().revision().compareTo(facts.expected().revision()) >= 0;
    }

    private static boolean isFailing(Task task) {
        return (task.phase().failure() && !IgnoredFailures.isMarked(task))
                || task.status().unhealthy()
                || (task.phase() == Phase.STARTING
                        && task.status().activity().failedCheck().isPresent());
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
        return Stream.concat(facts.witnessed().stream(), existing());
    }

    private Stream<WitnessedTask> existing() {
        return facts.status().services().stream()
                .flatMap(service -> service.tasks().stream().map(task -> new WitnessedTask(service, task)));
    }
}
