package io.stackctl.rollout;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.port.ClientStops;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;

/** Decides whether a restart policy gives a slot another task. */
public final class RestartRules {
    private RestartRules() {}

    /** {@code job} is true if the task is meant to run to completion. */
    public static boolean allowsRestart(Restart policy, boolean job, Task ended) {
        return allows(policy.condition(), job, ended.phase())
                && !IgnoredFailures.isMarked(ended)
                && !exhausted(policy, ended);
    }

    /** Whether the slot has given up, although the spec's policy would have restarted it. */
    public static boolean revives(ServiceSpec spec, SlotTasks slotTasks) {
        return slotTasks
                .finalAttempt()
                .filter(last -> allowsRestart(spec.restart(), spec.mode().job(), last))
                .isPresent();
    }

    /** Whether nothing has run in a project's slot since that time, so that a deploy or a start gives it a new task. */
    public static boolean isIdleSince(SlotTasks slotTasks, Instant time) {
        return slotTasks.endedBy(time)
                || (isStoppedByClient(slotTasks.newest())
                        && !slotTasks.newest().status().at().isAfter(time));
    }

    /** Whether the task keeps its slot after {@code docker stop}. */
    public static boolean isStoppedByClient(Task task) {
        return ClientStops.isStopped(task);
    }

    /** Whether the task is a restart whose delay has not elapsed. */
    public static boolean awaitsDelay(Task task, Instant now) {
        return task.desired() == Desired.READY
                && task.alive()
                && task.occupiesSlot()
                && task.attempts().total() > 0
                && task.notBefore().isAfter(task.createdAt())
                && task.notBefore().isAfter(now);
    }

    /**
     * Whether a task that was lost or must leave its node may be replaced, given that its progress is unknown. A task
     * that was never allowed to run can always be replaced.
     */
    public static boolean canReschedule(Restart policy, Task task) {
        return policy.condition() != Restart.Condition.NONE || task.desired() == Desired.READY;
    }

    private static boolean allows(Restart.Condition condition, boolean job, Phase end) {
        return switch (condition) {
            case NONE -> false;
            case ON_FAILURE -> end != Phase.COMPLETE;
            case ANY -> !job || end != Phase.COMPLETE;
        };
    }

    private static boolean exhausted(Restart policy, Task ended) {
        if (policy.maxAttempts() == 0) {
            return false;
        }
        if (policy.window().isZero()) {
            return ended.attempts().total() >= policy.maxAttempts();
        }
        var from = ended.status().at().minus(policy.window());
        int inWindow = 0;
        for (var restart : ended.attempts().recent()) {
            inWindow += restart.isAfter(from) ? 1 : 0;
        }
        return inWindow >= Math.min(policy.maxAttempts(), Limits.RECENT_RESTARTS);
    }
}
