package io.stackctl.rollout;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.Place;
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
    /** The longest that a single crash extends the monitor period of the next task. */
    private static final Duration MAX_PROBATION_AFTER_ONE_CRASH = Duration.ofMinutes(1);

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

    /** The consecutive restarts of the task's slot, without those under earlier specs. */
    public static int restarts(Task task) {
        return Math.min(task.attempts().consecutive(), task.attempts().total());
    }

    /**
     * Whether the way the task ended casts doubt on its spec. A failure after a long uptime does not, nor does a worker
     * that exits successfully in order to be restarted.
     */
    public static boolean crashed(ServiceSpec spec, Task task) {
        if (task.phase().failure()) {
            return lifetime(task).compareTo(Limits.RESTARTS_FORGIVEN_AFTER) < 0;
        }
        return task.phase() == Phase.COMPLETE
                && spec.restart().condition() == Restart.Condition.ANY
                && !spec.restart().periodic()
                && lifetime(task).compareTo(spec.update().monitor()) <= 0;
    }

    /** The slot's last task before this one that ended on its own, if the history still has it. */
    public static Optional<Task> previousExit(Place place, Task task) {
        for (Task other : place.tasks().reversed()) {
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
    public static Optional<Duration> probation(ServiceSpec spec, Place place, Task task) {
        if ((restarts(task) == 0 && !isRestartedByDeploy(spec, place, task)) || !isLongRunning(spec)) {
            return Optional.empty();
        }
        Optional<Task> previous = previousExit(place, task);
        if (previous.isPresent() && !crashed(spec, previous.get())) {
            return Optional.empty();
        }
        Duration doubled =
                previous.map(crash -> timeToCrash(place, crash).multipliedBy(2)).orElse(MAX_PROBATION_AFTER_ONE_CRASH);
        Duration limit = restarts(task) > 1 ? Limits.RESTARTS_FORGIVEN_AFTER : MAX_PROBATION_AFTER_ONE_CRASH;
        return Optional.of(
                Collections.min(List.of(doubled, limit)).plus(spec.update().monitor()));
    }

    /**
     * A task whose start was never reported may still have run, for example during a leader change. The crash before it
     * then shows how long the spec lasts. If the history has dropped that one, the time since the task was due is a bound.
     */
    private static Duration timeToCrash(Place place, Task crash) {
        if (crash.status().runningSince().isPresent() || restarts(crash) == 0) {
            return lifetime(crash);
        }
        Optional<Task> earlier = previousExit(place, crash);
        if (earlier.isPresent()) {
            Duration lasted = lifetime(earlier.get());
            return lasted.compareTo(Limits.RESTARTS_FORGIVEN_AFTER) < 0 ? lasted : Duration.ZERO;
        }
        long sinceDue = Duration.between(crash.notBefore(), crash.status().at()).toMillis();
        return Duration.ofMillis(Math.clamp(sinceDue, 0, MAX_PROBATION_AFTER_ONE_CRASH.toMillis() / 2));
    }

    /** A project's deploy starts a failed task again without counting a restart. */
    private static boolean isRestartedByDeploy(ServiceSpec spec, Place place, Task task) {
        return ProjectLifecycle.applies(spec)
                && previousExit(place, task)
                        .filter(previous -> previous.version().equals(task.version())
                                && task.after().equals(Optional.of(previous.id())))
                        .isPresent();
    }

    /** Whether the task follows a crash, and had not recovered by the given time. */
    public static boolean isOnProbation(ServiceSpec spec, Place place, Task task, Instant at) {
        Optional<Duration> probation = probation(spec, place, task);
        return probation.isPresent()
                && (task.status().runningSince().isEmpty() || uptime(task, at).compareTo(probation.get()) < 0);
    }

    /**
     * The task itself if it crashed after it started, or else the crash from which it had not recovered by the given time.
     * The task stands in for a crash that the history has dropped.
     */
    public static Optional<Task> unrecoveredCrash(ServiceSpec spec, Place place, Task task, Instant at) {
        if (!isLongRunning(spec)) {
            return Optional.empty();
        }
        Task crash;
        if (crashed(spec, task)) {
            crash = task;
        } else if (isOnProbation(spec, place, task, at)) {
            crash = previousExit(place, task).orElse(task);
        } else {
            return Optional.empty();
        }
        return crash.phase() == Phase.REJECTED ? Optional.empty() : Optional.of(crash);
    }

    /**
     * How long the slot's newest task must run to show that it is better than the spec that it replaced, whose tasks came
     * up and then crashed. Empty if it replaced no such task.
     */
    public static Optional<Duration> inheritedProbation(ServiceSpec spec, Place place) {
        Task task = place.newest();
        if (place.tasks().size() < 2 || task.attempts().total() > 0) {
            return Optional.empty();
        }
        Task replaced = place.tasks().get(place.tasks().size() - 2);
        Task crash = unrecoveredCrash(spec, place, replaced, task.createdAt()).orElse(null);
        if (crash == null || crash.status().runningSince().isEmpty()) {
            return Optional.empty();
        }
        Duration doubled = lifetime(crash).multipliedBy(2);
        return Optional.of(Collections.min(List.of(doubled, MAX_PROBATION_AFTER_ONE_CRASH))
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
