package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.spec.Restart;
import io.stackctl.spec.RunOnce;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/** Finds the crash loop or the failed scheduled run of one service. */
record TaskProblems(ClusterState state, Instant now, Service service, List<Task> tasks) {
    private static final String CRASH_LOOP = "crash-loop";
    private static final String JOB_FAILED = "job-failed";

    /**
     * Orders a slot's tasks so that the greatest is its current task. A live task ranks above a newer task that failed
     * to replace it.
     */
    private static final Comparator<Task> CURRENT =
            Comparator.comparing(TaskProblems::fillsSlot).thenComparing(Task::born);

    static void find(ClusterState state, Instant now, Problems found) {
        for (var service : state.services()) {
            // A quarantined service may have lost its spec.
            var spec = state.specs().get(service.spec());
            if (spec.isEmpty()
                    || service.removing()
                    || service.stopped()
                    || service.preDeploy()
                    || RunOnce.source(spec.get()).isPresent()) {
                continue;
            }
            var problems = new TaskProblems(
                    state, now, service, state.tasks().of(service.id()).values().toList());
            if (spec.get().schedule().isPresent()) {
                problems.findFailedRun(found);
            } else {
                problems.findCrashLoop(found);
            }
        }
    }

    private void findFailedRun(Problems found) {
        var last = newest(TaskProblems::exited);
        if (last.isPresent() && last.get().phase() == Phase.COMPLETE) {
            return;
        }
        // The history may have dropped the failed run, but only a successful run ends the problem.
        found.addUnresolved(JOB_FAILED, service.id().value());
        last.filter(failed -> failed.attempts().consecutive() + 1 >= ProblemLimits.CRASH_LOOP_RESTARTS
                        || newest(task -> task.slot().equals(failed.slot()) && fillsSlot(task))
                                .isEmpty())
                .ifPresent(failed -> add(
                        found,
                        JOB_FAILED,
                        "run " + failed.slot().suffix() + " failed: " + TaskFailureCause.of(failed)));
    }

    private void findCrashLoop(Problems found) {
        var slots = new TreeMap<Slot, Task>();
        tasks.forEach(task -> slots.merge(task.slot(), task, BinaryOperator.maxBy(CURRENT)));
        for (var task : slots.values()) {
            if (fillsSlot(task)) {
                int restarts = task.attempts().consecutive();
                if (restarts >= ProblemLimits.CRASH_LOOP_RESTARTS && !hasRunFor(task, ProblemLimits.RECOVERY_PERIOD)) {
                    var cause = newest(other -> other.slot().equals(task.slot()) && exited(other))
                            .map(last -> ": " + TaskFailureCause.of(last));
                    add(
                            found,
                            CRASH_LOOP,
                            "task " + task.slot().suffix() + " was restarted " + restarts + " times in a row"
                                    + cause.orElse(""));
                    return;
                }
                // The crash loop is over once a fresh task has run for the recovery period, or a restarted task has run
                // long enough to reset its backoff.
                if (!hasRunFor(task, restarts > 0 ? Limits.RESTARTS_FORGIVEN_AFTER : ProblemLimits.RECOVERY_PERIOD)
                        && !task.rests(now)) {
                    found.addUnresolved(CRASH_LOOP, service.id().value());
                }
            } else if (wasEvicted(task)) {
                add(
                        found,
                        CRASH_LOOP,
                        "task " + task.slot().suffix()
                                + " was stopped on its node, and its restart policy allows no replacement");
                return;
            } else if (task.phase().failure() && isLastAttempt(task)) {
                if (Release.failure(service).isEmpty()) {
                    add(
                            found,
                            CRASH_LOOP,
                            "task " + task.slot().suffix() + " failed and is not restarted: "
                                    + TaskFailureCause.of(task));
                    return;
                }
                found.addUnresolved(CRASH_LOOP, service.id().value());
            }
        }
    }

    /**
     * Whether a node drain stopped the task and nothing replaces it. That happens if the restart condition is {@code
     * none}, which is the default in a project.
     */
    private boolean wasEvicted(Task task) {
        return task.phase() == Phase.SHUTDOWN
                && task.desired() == Desired.SHUTDOWN
                && task.slot() instanceof Slot.Replica
                && service.progress() instanceof Progress.Settled
                && state.spec(service).restart().condition() == Restart.Condition.NONE;
    }

    /**
     * Whether nothing will replace the task. A rollout normally replaces a task with an outdated spec, but it skips
     * nodes that accept no new tasks, so an outdated task that remains after the rollout has settled is not replaced.
     */
    private boolean isLastAttempt(Task task) {
        return task.version().equals(service.version())
                || (service.progress() instanceof Progress.Settled && task.desired() != Desired.REMOVE);
    }

    private void add(Problems found, String kind, String message) {
        found.add(kind, service.id().value(), 0, service.name(), OwningStack.of(state, service), message);
    }

    private boolean hasRunFor(Task task, Duration time) {
        return task.status()
                .runningSince()
                .filter(since -> !now.isBefore(since.plus(time)))
                .isPresent();
    }

    private Optional<Task> newest(Predicate<Task> filter) {
        return tasks.stream().filter(filter).max(Comparator.comparing(Task::born));
    }

    private static boolean fillsSlot(Task task) {
        return task.alive() && task.staying();
    }

    private static boolean exited(Task task) {
        return task.phase().failure() || task.phase() == Phase.COMPLETE;
    }
}
