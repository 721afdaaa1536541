package io.stackctl.rollout;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Computes when a task that does not serve counts as failed. */
public final class ProgressDeadline {
    /** A project's deploy with a longer timeout stretches the deadline in proportion. */
    private static final Duration USUAL_TIMEOUT = Duration.ofMinutes(10);

    private ProgressDeadline() {}

    /** Outside a rollout, the deadline counts from the task's last progress, because it may have been held back for any time. */
    public static Instant of(ServiceSpec spec, Task task) {
        return Collections.max(List.of(
                        task.createdAt(), task.notBefore(), task.status().at()))
                .plus(spec.timings().progressDeadline());
    }

    /** As {@link #of(ServiceSpec, Task)}, but allows for older tasks, which are assumed to have the spec's grace period. */
    public static Instant of(ServiceSpec spec, SlotTasks slotTasks, Task task) {
        Instant own = of(spec, task);
        return behindOldTasks(spec, slotTasks, task, _ -> spec)
                .filter(own::isBefore)
                .orElse(own);
    }

    /**
     * The deadline of a task that may start only after the older tasks of its slot have ended. It counts from their end, or
     * from when they should have been killed. Empty if the task waits for no such task.
     */
    public static Optional<Instant> behindOldTasks(
            ServiceSpec spec, SlotTasks slotTasks, Task task, Function<Task, ServiceSpec> specs) {
        if (task.desired() != Desired.READY || task.after().isEmpty()) {
            return Optional.empty();
        }
        List<Instant> deadlines = new ArrayList<>();
        for (Task old : slotTasks.tasks()) {
            if (isStopping(old)) {
                deadlines.add(of(spec, task).plus(timeToStop(spec, specs.apply(old))));
            } else if (!old.alive() && old.status().at().isAfter(task.createdAt())) {
                deadlines.add(old.status().at().plus(spec.timings().progressDeadline()));
            }
        }
        return deadlines.stream().max(Comparator.naturalOrder());
    }

    /** Whether the task is draining or has been told to stop, and has not ended yet. */
    public static boolean isStopping(Task task) {
        return task.alive() && !task.occupiesSlot() && task.node().isPresent();
    }

    /** The longest regular shutdown. The drain time changes in place, whereas a task keeps its grace period. */
    public static Duration timeToStop(ServiceSpec ofService, ServiceSpec ofTask) {
        return Limits.ACKNOWLEDGE_WITHIN
                .plus(ofService.timings().drain())
                .plus(ofTask.container().stopGrace());
    }

    /** When a pre-deploy command counts as failed if its node, which is down, has not returned. */
    public static Instant forLostCommand(ServiceSpec job, Node down) {
        return down.updatedAt().plus(job.timings().progressDeadline());
    }

    /** How long a service may keep crashing after its monitor period, once the rest of its stack is up. */
    public static Duration forLateCrashes(ServiceSpec spec) {
        return spec.timings().progressDeadline().dividedBy(10);
    }

    /**
     * The deadline counts from the first failure for a slot that keeps failing, and from the task's own start
     * otherwise. A crash-looping slot is abandoned after half the deadline but no sooner, because it may be waiting for
     * another service whose image is still being pulled.
     *
     * @param timeout when the deploy of a project times out, which also ends the wait for an unhealthy task
     */
    public static Instant of(ServiceSpec spec, Progress.Rolling rolling, Task task, Optional<Instant> timeout) {
        boolean crashLooping = task.attempts().early() > Limits.RESTARTS_AT_POLICY_DELAY;
        // One longer run resets the count of failures in a row, but must not extend the rollout.
        boolean keepsFailing = task.attempts().consecutive() >= (crashLooping ? 1 : Limits.RESTARTS_AT_POLICY_DELAY);
        Instant from = keepsFailing
                ? failingSince(rolling, task.attempts())
                : Collections.max(List.of(rolling.startedAt(), task.createdAt(), task.notBefore()));
        Duration allowed = spec.timings().progressDeadline();
        if (crashLooping || timeout.isEmpty()) {
            return from.plus(crashLooping ? allowed.dividedBy(2) : allowed);
        }
        double stretch =
                (double) Duration.between(rolling.startedAt(), timeout.get()).toMillis() / USUAL_TIMEOUT.toMillis();
        Instant limit = from.plusMillis(Math.round(allowed.toMillis() * Math.max(1, stretch)));
        return task.status().unhealthy() ? Collections.min(List.of(limit, timeout.get())) : limit;
    }

    /** The start of the rollout stands in for a first failure that precedes it, or that the history has dropped. */
    private static Instant failingSince(Progress.Rolling rolling, Attempts attempts) {
        return attempts.recent().stream()
                .findFirst()
                .filter(first -> attempts.recent().size() == attempts.total() && first.isAfter(rolling.startedAt()))
                .orElse(rolling.startedAt());
    }
}
