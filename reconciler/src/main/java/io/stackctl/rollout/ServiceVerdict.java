package io.stackctl.rollout;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Whether a service, or one of its slots, is up. Waiting commands, the dashboard and the problem list all ask here. */
public sealed interface ServiceVerdict {
    /** No task runs, and none should: it is stopped, scaled to zero, has completed or awaits its next run. */
    record Idle() implements ServiceVerdict {}

    record Up() implements ServiceVerdict {}

    /** A task does not serve yet, or a job has not completed yet. */
    record Starting() implements ServiceVerdict {}

    /** The task has ended and is not replaced, was stopped on its node, has become unhealthy, is overdue, or lacks a node, an address or its data. */
    record Blocked(Task task) implements ServiceVerdict {}

    /** {@code lastExit} is empty if the task history has dropped it. The slot may be serving at this moment. */
    record CrashLooping(int restarts, Optional<Task> lastExit) implements ServiceVerdict {}

    /** The worst verdict of the service's slots. */
    static ServiceVerdict of(Service service, ServiceSpec spec, List<Task> tasks, List<Node> nodes, Instant now) {
        List<Node> down = nodes.stream()
                .filter(node -> node.status().state() == Node.State.DOWN)
                .toList();
        Slots slots = Slots.current(service, spec, SlotTasks.all(tasks), nodes);
        ServiceVerdict worst = slots.missing().isEmpty() ? new Idle() : new Starting();
        boolean allDown = slots.kept().stream().allMatch(slotTasks -> isOnDownNode(currentTask(slotTasks), down));
        for (SlotTasks slotTasks : slots.kept()) {
            ServiceVerdict verdict = ofSlot(spec, slotTasks, now);
            if ((verdict instanceof Up || verdict instanceof Starting)
                    && SlotHealth.isLongRunning(spec)
                    && isOnDownNode(currentTask(slotTasks), down)) {
                verdict = new Blocked(currentTask(slotTasks));
            }
            if (verdict.severity(now) > worst.severity(now) && (allDown || isAwaited(slotTasks, nodes))) {
                worst = verdict;
            }
        }
        return worst;
    }

    static ServiceVerdict ofSlot(ServiceSpec spec, SlotTasks slotTasks, Instant now) {
        Task task = currentTask(slotTasks);
        ServiceVerdict atThisMoment = ofTask(spec, task, now);
        if (!fillsSlot(task) || !isFailing(spec, slotTasks, task, now)) {
            return atThisMoment;
        }
        if (SlotHealth.restarts(task) >= Thresholds.CRASH_LOOP) {
            return new CrashLooping(SlotHealth.restarts(task), SlotHealth.previousExit(slotTasks, task));
        }
        return atThisMoment instanceof Starting
                        && SlotHealth.isLongRunning(spec)
                        && SlotAvailability.isStuck(spec, slotTasks, task, now)
                ? new Blocked(task)
                : atThisMoment;
    }

    /** The verdict at this moment, without the slot's history, so never {@link CrashLooping}. */
    static ServiceVerdict ofTask(ServiceSpec spec, Task task, Instant now) {
        if (!fillsSlot(task)) {
            return afterExit(spec, task);
        }
        if (task.isHealthyInRotation() && SlotHealth.isLongRunning(spec)) {
            return new Up();
        }
        if (task.awaitsNextRun(now)) {
            return new Idle();
        }
        boolean blocked = RestartRules.isStoppedByClient(task)
                || task.volumeWait().isPresent()
                || task.waitsFor(WaitReason.Unschedulable.class)
                || task.waitsFor(WaitReason.Network.class);
        return blocked ? new Blocked(task) : new Starting();
    }

    /** The task that decides a slot's verdict. A live task ranks above a newer one that failed to replace it. */
    static Task currentTask(SlotTasks slotTasks) {
        for (Task task : slotTasks.tasks().reversed()) {
            if (fillsSlot(task)) {
                return task;
            }
        }
        return slotTasks.newest();
    }

    /** A global service's task on a node that is down or out of sync is not waited for. */
    static boolean isAwaited(SlotTasks slotTasks, List<Node> nodes) {
        return !(slotTasks.slot() instanceof Slot.OnNode(NodeId id))
                || nodes.stream()
                        .noneMatch(node -> node.id().equals(id)
                                && (node.status().state() == Node.State.DOWN || node.isOutOfSync()));
    }

    /** Whether there is nothing to wait for. */
    default boolean isUpOrIdle() {
        return this instanceof Up || this instanceof Idle;
    }

    /** Whether waiting is pointless. */
    default boolean isBroken(Instant now) {
        if (!(this instanceof Blocked(Task task))) {
            return this instanceof CrashLooping;
        }
        boolean dataIsComing = task.waitsFor(WaitReason.Restore.class)
                || (task.waitReason().orElse(null) instanceof WaitReason.Volume wait && wait.inProgress());
        return !task.alive()
                || (!dataIsComing && !now.isBefore(task.status().at().plus(Thresholds.BLOCKED_GRACE)));
    }

    private static ServiceVerdict afterExit(ServiceSpec spec, Task task) {
        if (IgnoredFailures.isMarked(task)) {
            return new Idle();
        }
        Restart restart = spec.restart();
        boolean canComplete = spec.mode().job() || restart.condition() != Restart.Condition.ANY || restart.periodic();
        if (task.phase() == Phase.COMPLETE) {
            return canComplete ? new Idle() : new Blocked(task);
        }
        // A run-once task that was lost or stopped is not replaced either.
        boolean finished = !task.alive() && !task.shouldRun();
        return finished || task.phase().failure() ? new Blocked(task) : new Starting();
    }

    /** A job has no probation, so its attempt counts as failing until it has run for a while. */
    private static boolean isFailing(ServiceSpec spec, SlotTasks slotTasks, Task task, Instant now) {
        if (SlotHealth.isLongRunning(spec)) {
            return SlotAvailability.ofTask(spec, slotTasks, task, now).state() == SlotAvailability.State.FAILING;
        }
        return now.isBefore(task.status().runningSince().orElse(now).plus(Thresholds.MAX_WATCH));
    }

    private static boolean isOnDownNode(Task task, List<Node> down) {
        return down.stream().anyMatch(node -> task.node().equals(Optional.of(node.id())));
    }

    private static boolean fillsSlot(Task task) {
        return task.alive() && task.occupiesSlot();
    }

    private int severity(Instant now) {
        return switch (this) {
            case Idle _ -> 0;
            case Up _ -> 1;
            case Starting _ -> 2;
            case Blocked _ -> isBroken(now) ? 4 : 3;
            case CrashLooping _ -> 5;
        };
    }
}
