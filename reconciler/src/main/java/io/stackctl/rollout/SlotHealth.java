package io.stackctl.rollout;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Judges from a slot's task history whether a task that replaces a crashed one has recovered. */
public final class SlotHealth {

    private SlotHealth() {}

    /** Whether the spec's tasks are meant to run until they are stopped. */
    public static boolean isLongRunning(ServiceSpec spec) {
        return !spec.mode().job() && !ProjectLifecycle.isOneShot(spec);
    }

    /** Whether the spec's tasks are long-running, and restarted promptly after a crash. */
    public static boolean isKeptRunning(ServiceSpec spec) {
        return isLongRunning(spec)
                && spec.restart().condition() != Restart.Condition.NONE
                && !spec.restart().periodic();
    }

    /** Whether the slot's run of failures began under an earlier spec, which makes it longer than this spec's restarts. */
    public static boolean inheritsFailures(Attempts attempts) {
        return attempts.consecutive() > attempts.total();
    }

    /** The consecutive failures of the task's slot, without those under earlier specs. */
    public static int restarts(Task task) {
        return Math.min(task.attempts().consecutive(), task.attempts().total());
    }

    /**
     * Whether the way the task ended casts doubt on its spec. A failure after a long uptime does not, nor does a worker
     * that exits successfully in order to be restarted.
     */
    public static boolean crashed(ServiceSpec spec, SlotTasks slotTasks, Task task) {
        if (task.phase().failure()) {
            return !IgnoredFailures.isMarked(task) && lifetime(task).compareTo(Limits.RESTARTS_FORGIVEN_AFTER) < 0;
        }
        return task.phase() == Phase.COMPLETE
                && spec.restart().condition() == Restart.Condition.ANY
                && !spec.restart().periodic()
                && lifetime(task)
                                .compareTo(Collections.max(List.of(spec.update().monitor(), Thresholds.MIN_RUN)))
                        <= 0
                && !WorkerExits.isIntended(spec, slotTasks, task);
    }

    /** The slot's failures in a row, including the end of this task. Those that the task had outlived are forgotten. */
    static int failuresAfter(ServiceSpec spec, SlotTasks slotTasks, Task ended) {
        if (ended.phase() == Phase.COMPLETE && !crashed(spec, slotTasks, ended)) {
            return 0;
        }
        return hasOutlivedFailures(spec, slotTasks, ended)
                ? 1
                : ended.attempts().consecutive() + 1;
    }

    /** The cap on the probation after a single crash does not apply, or a crash every two minutes would never be a loop. */
    private static boolean hasOutlivedFailures(ServiceSpec spec, SlotTasks slotTasks, Task ended) {
        Duration lifetime = lifetime(ended);
        return lifetime.compareTo(Limits.RESTARTS_FORGIVEN_AFTER) >= 0
                || previousExit(slotTasks, ended)
                        .filter(_ -> isKeptRunning(spec) && lifetime.compareTo(Thresholds.MIN_RUN) > 0)
                        // A newer version that failed beside this task says nothing about its recovery.
                        .filter(previous -> previous.version().compareTo(ended.version()) <= 0)
                        .map(previous ->
                                crashed(spec, slotTasks, previous) ? timeToCrash(slotTasks, previous) : Duration.ZERO)
                        .filter(lasted -> lifetime.compareTo(lasted.multipliedBy(2)
                                        .plus(spec.update().monitor()))
                                > 0)
                        .isPresent();
    }

    /** The restart counts for the successor of a task that was moved or interrupted. A recovery need not be proved again. */
    public static Attempts carriedOver(ServiceSpec spec, SlotTasks slotTasks, Task task, Instant lastSeen) {
        Attempts attempts = task.attempts();
        Duration required =
                probation(spec, slotTasks, task).orElse(spec.update().monitor());
        boolean recovered = task.status().runningSince().isPresent()
                && uptime(task, lastSeen).compareTo(required) >= 0;
        return recovered ? new Attempts(attempts.total(), 0, attempts.early(), attempts.recent()) : attempts;
    }

    /** Whether the task restarts a worker of its spec that exited successfully, after the monitor period or on purpose. */
    public static boolean followsCompletedRun(ServiceSpec spec, SlotTasks slotTasks, Task task, Duration monitor) {
        return task.attempts().total() > 0
                && restarts(task) == 0
                && isKeptRunning(spec)
                && previousExit(slotTasks, task)
                        .filter(exit -> (exit.phase() == Phase.COMPLETE
                                        && lifetime(exit).compareTo(monitor) > 0)
                                || WorkerExits.isIntended(spec, slotTasks, exit))
                        .isPresent();
    }

    /** Whether the slot was broken before it got the task's spec, and has not failed in a new way since. */
    public static boolean wasAlreadyBroken(SlotTasks slotTasks, Task task) {
        if (!inheritsFailures(task.attempts())) {
            return false;
        }
        boolean exited = task.phase().failure() || task.phase() == Phase.COMPLETE;
        if (!exited || task.attempts().total() > 0) {
            return true;
        }
        return previousExit(slotTasks, task)
                .filter(previous -> previous.phase() == task.phase()
                        && previous.status().exitCode().equals(task.status().exitCode()))
                .isPresent();
    }

    /** The slot's last task before this one that ended on its own, if the history still has it. */
    public static Optional<Task> previousExit(SlotTasks slotTasks, Task task) {
        for (Task other : slotTasks.tasks().reversed()) {
            boolean exited = other.phase().failure() || other.phase() == Phase.COMPLETE;
            if (exited && other.creationOrder().compareTo(task.creationOrder()) < 0) {
                return Optional.of(other);
            }
        }
        return Optional.empty();
    }

    /**
     * How long a task that follows a crash must run to count as recovered: twice as long as the crashed task, plus the
     * monitor period. Empty if the task follows no crash of its spec.
     */
    public static Optional<Duration> probation(ServiceSpec spec, SlotTasks slotTasks, Task task) {
        if ((restarts(task) == 0 && !isRestartedByDeploy(spec, slotTasks, task)) || !isLongRunning(spec)) {
            return Optional.empty();
        }
        Optional<Task> previous = previousExit(slotTasks, task);
        if (previous.isPresent() && !crashed(spec, slotTasks, previous.get())) {
            return Optional.empty();
        }
        Duration doubled = previous.map(crash -> timeToCrash(slotTasks, crash).multipliedBy(2))
                .orElse(Thresholds.MAX_WATCH);
        Duration limit = restarts(task) > 1 ? Limits.RESTARTS_FORGIVEN_AFTER : Thresholds.MAX_WATCH;
        return Optional.of(
                Collections.min(List.of(doubled, limit)).plus(spec.update().monitor()));
    }

    /**
     * A task whose start was never reported may still have run, for example during a leader change. The crash before it
     * then shows how long the spec lasts. If the history has dropped that one, the time since the task was due is a bound.
     */
    private static Duration timeToCrash(SlotTasks slotTasks, Task crash) {
        if (crash.status().runningSince().isPresent() || restarts(crash) == 0) {
            return lifetime(crash);
        }
        Optional<Task> earlier = previousExit(slotTasks, crash);
        if (earlier.isPresent()) {
            Duration lasted = lifetime(earlier.get());
            return lasted.compareTo(Limits.RESTARTS_FORGIVEN_AFTER) < 0 ? lasted : Duration.ZERO;
        }
        long sinceDue = Duration.between(crash.notBefore(), crash.status().at()).toMillis();
        return Duration.ofMillis(Math.clamp(sinceDue, 0, Thresholds.MAX_WATCH.toMillis() / 2));
    }

    /** A project's deploy starts a failed task again without counting a restart. */
    private static boolean isRestartedByDeploy(ServiceSpec spec, SlotTasks slotTasks, Task task) {
        return ProjectLifecycle.applies(spec)
                && previousExit(slotTasks, task)
                        .filter(previous -> previous.version().equals(task.version())
                                && task.after().equals(Optional.of(previous.id())))
                        .isPresent();
    }

    /** Whether the task follows a crash, and had not recovered by the given time. */
    public static boolean isOnProbation(ServiceSpec spec, SlotTasks slotTasks, Task task, Instant at) {
        Optional<Duration> probation = probation(spec, slotTasks, task);
        return probation.isPresent()
                && (task.status().runningSince().isEmpty() || uptime(task, at).compareTo(probation.get()) < 0);
    }

    /**
     * The task itself if it crashed after it started, or else the crash from which it had not recovered by the given time.
     * The task stands in for a crash that the history has dropped.
     */
    public static Optional<Task> unrecoveredCrash(ServiceSpec spec, SlotTasks slotTasks, Task task, Instant at) {
        if (!isLongRunning(spec)) {
            return Optional.empty();
        }
        Task crash;
        if (crashed(spec, slotTasks, task)) {
            crash = task;
        } else if (isOnProbation(spec, slotTasks, task, at)) {
            crash = previousExit(slotTasks, task).orElse(task);
        } else {
            return Optional.empty();
        }
        return crash.phase() == Phase.REJECTED ? Optional.empty() : Optional.of(crash);
    }

    /**
     * How long the slot's newest task must run to show that it is better than the spec that it replaced, whose tasks came
     * up and then crashed. Empty if it replaced no such task.
     */
    public static Optional<Duration> inheritedProbation(ServiceSpec spec, SlotTasks slotTasks) {
        Task task = slotTasks.newest();
        if (slotTasks.tasks().size() < 2 || task.attempts().total() > 0) {
            return Optional.empty();
        }
        Task replaced = slotTasks.tasks().get(slotTasks.tasks().size() - 2);
        Task crash =
                unrecoveredCrash(spec, slotTasks, replaced, task.createdAt()).orElse(null);
        if (crash == null || crash.status().runningSince().isEmpty()) {
            return Optional.empty();
        }
        Duration doubled = lifetime(crash).multipliedBy(2);
        return Optional.of(Collections.min(List.of(doubled, Thresholds.MAX_WATCH))
                .plus(spec.update().monitor()));
    }

    /** How long the task had been up when it ended. */
    public static Duration lifetime(Task ended) {
        return uptime(ended, ended.status().at());
    }

    private static Duration uptime(Task task, Instant at) {
        return Duration.between(task.status().runningSince().orElse(at), at);
    }
}
