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
import io.stackctl.report.TaskFailureCause;
import io.stackctl.rollout.Evictions;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.Thresholds;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.volume.VolumeReasons;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the crash loop, the unhealthy task or the failed scheduled run of one service. */
record TaskProblems(ClusterState state, Instant now, Service service, List<Task> tasks) {

    static void find(ClusterState state, Instant now, Service service, Problems found) {
        if (!isMonitored(state, service)) {
            return;
        }
        List<Task> tasks = state.tasks().of(service.id()).values().toList();
        TaskProblems problems = new TaskProblems(state, now, service, tasks);
        if (state.spec(service).schedule().isPresent()) {
            problems.reportFailedRun(found);
        } else {
            problems.reportCrashLoop(found);
            problems.reportUnhealthyTask(found);
        }
        ReplicaProblems.find(state, now, service, found);
    }

    static Remedy inspection(Service service) {
        return Remedy.inspection(service.name());
    }

    /** Follows "task" or "run", as in {@code task 2} and {@code task on node1}. */
    static String slotName(ClusterState state, Task task) {
        return task.slot() instanceof Slot.OnNode(var node)
                ? "on " + VolumeReasons.name(state, node)
                : task.slot().suffix();
    }

    private static boolean isMonitored(ClusterState state, Service service) {
        if (service.removing() || service.stopped() || service.preDeploy()) {
            return false;
        }
        // A quarantined service may have lost its spec.
        Optional<ServiceSpec> spec = state.specs().get(service.spec());
        return spec.isPresent() && RunOnce.source(spec.get()).isEmpty();
    }

    private void reportFailedRun(Problems found) {
        Optional<Task> last = newest(task -> exited(task) || task.phase() == Phase.ORPHANED);
        if (last.isPresent() && last.get().phase() == Phase.COMPLETE) {
            return;
        }
        // The history may have dropped the failed run, but only a successful run ends the problem.
        keepOpen(found, ProblemKind.JOB_FAILED);
        if (last.isEmpty()) {
            return;
        }
        Task failed = last.get();
        boolean failedRepeatedly = SlotHealth.restarts(failed) + 1 >= Thresholds.LASTING_CRASH_LOOP;
        boolean retrying = tasks.stream().anyMatch(task -> task.slot().equals(failed.slot()) && fillsSlot(task));
        if (failedRepeatedly || !retrying) {
            add(
                    found,
                    ProblemKind.JOB_FAILED,
                    "run " + slotName(state, failed) + " failed: " + TaskFailureCause.withoutProbeOutput(failed),
                    inspection(service));
        }
    }

    /** Reports only the first slot that has a problem. */
    private void reportCrashLoop(Problems found) {
        for (SlotTasks slotTasks : SlotTasks.all(tasks)) {
            Task task = ServiceVerdict.currentTask(slotTasks);
            Optional<String> problem = describeProblem(slotTasks, task);
            if (problem.isPresent()) {
                add(found, ProblemKind.CRASH_LOOP, "task " + slotName(state, task) + " " + problem.get(), remedy(task));
                return;
            }
            if (isStillRecovering(task) || hasFailedPermanently(task)) {
                keepOpen(found, ProblemKind.CRASH_LOOP);
            }
        }
    }

    /** The engine has already waited for several failed checks. A task that has never been healthy may still be starting. */
    private void reportUnhealthyTask(Problems found) {
        if (!ProjectLifecycle.applies(state.spec(service))) {
            return;
        }
        for (Task task : tasks) {
            if (!fillsSlot(task) || task.awaitsNextRun(now)) {
                continue;
            }
            boolean running = task.phase() == Phase.RUNNING;
            if (running && task.status().unhealthy()) {
                add(
                        found,
                        ProblemKind.UNHEALTHY,
                        "task " + slotName(state, task) + " fails its health check",
                        inspection(service));
                return;
            }
            if (!running || now.isBefore(task.status().at().plus(ProblemLimits.RECOVERY_PERIOD))) {
                keepOpen(found, ProblemKind.UNHEALTHY);
            }
        }
    }

    private Optional<String> describeProblem(SlotTasks slotTasks, Task task) {
        ServiceVerdict verdict = ServiceVerdict.ofSlot(state.spec(service), slotTasks, now);
        if (verdict instanceof ServiceVerdict.CrashLooping(int restarts, var lastExit)
                && restarts >= Thresholds.LASTING_CRASH_LOOP) {
            String cause = lastExit.map(last -> ": " + TaskFailureCause.withoutProbeOutput(last))
                    .orElse("");
            return Optional.of("was restarted " + restarts + " times in a row" + cause);
        }
        if (wasEvicted(task)) {
            return Optional.of(Evictions.EXPLANATION);
        }
        // A failed rollout is reported as a problem of its own.
        if (hasFailedPermanently(task) && Release.failure(service).isEmpty()) {
            return Optional.of("failed and is not restarted: " + TaskFailureCause.withoutProbeOutput(task));
        }
        return Optional.empty();
    }

    /** A fresh task has to run for the recovery period, and a restarted one long enough to reset its backoff. */
    private boolean isStillRecovering(Task task) {
        if (!fillsSlot(task) || task.awaitsNextRun(now)) {
            return false;
        }
        boolean restarted = SlotHealth.restarts(task) > 0;
        return !hasRunFor(task, restarted ? Limits.RESTARTS_FORGIVEN_AFTER : ProblemLimits.RECOVERY_PERIOD);
    }

    private boolean hasFailedPermanently(Task task) {
        return task.phase().failure() && !IgnoredFailures.isMarked(task) && isLastAttempt(task);
    }

    private boolean wasEvicted(Task task) {
        return Evictions.wasEvicted(service, state.spec(service), task);
    }

    /** An interrupted migration or job may not be safe to run again. */
    private Remedy remedy(Task task) {
        ServiceSpec spec = state.spec(service);
        return wasEvicted(task) && SlotHealth.isLongRunning(spec)
                ? Remedy.run("start it again with", Evictions.startArguments(spec))
                : inspection(service);
    }

    /**
     * Whether nothing will replace the task. A rollout normally replaces a task with an outdated spec, but it skips
     * nodes that accept no new tasks, so an outdated task that remains after the rollout has settled is not replaced.
     */
    private boolean isLastAttempt(Task task) {
        return task.version().equals(service.version())
                || (service.progress() instanceof Progress.Settled && task.desired() != Desired.REMOVE);
    }

    /** Keeps a problem that was reported earlier from being resolved, without raising a new one. */
    private void keepOpen(Problems found, ProblemKind kind) {
        found.addUnresolved(kind, service.id().value());
    }

    private void add(Problems found, ProblemKind kind, String message, Remedy remedy) {
        found.add(new Problem(
                kind,
                service.id().value(),
                Problem.Severity.WARNING,
                service.name(),
                OwningStack.of(state, service),
                message,
                remedy));
    }

    private boolean hasRunFor(Task task, Duration time) {
        Optional<Instant> since = task.status().runningSince();
        return since.isPresent() && !now.isBefore(since.get().plus(time));
    }

    private Optional<Task> newest(Predicate<Task> filter) {
        return tasks.stream().filter(filter).max(Comparator.comparing(Task::creationOrder));
    }

    private static boolean fillsSlot(Task task) {
        return task.alive() && task.occupiesSlot();
    }

    private static boolean exited(Task task) {
        return task.phase().failure() || task.phase() == Phase.COMPLETE;
    }
}
