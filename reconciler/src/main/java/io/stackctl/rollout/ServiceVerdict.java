package io.stackctl.rollout;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.schedule.Place;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Whether a service, or one of its slots, is up. Waiting commands, the dashboard and the problem list all ask here. */
public sealed interface ServiceVerdict {
    /** No task runs, and none should: it is stopped, scaled to zero, has completed or awaits its next run. */
    record Idle() implements ServiceVerdict {}

    record Up() implements ServiceVerdict {}

    /** A task does not serve yet, or a job has not completed yet. */
    record Starting() implements ServiceVerdict {}

    /** The task has ended and is not replaced, or it lacks a node, an address or its data. */
    record Blocked(Task task) implements ServiceVerdict {}

    /** {@code lastExit} is empty if the task history has dropped it. The slot may be serving at this moment. */
    record CrashLooping(int restarts, Optional<Task> lastExit) implements ServiceVerdict {}

    /** The worst verdict of the service's slots. */
    static ServiceVerdict of(
            Service service,
            ServiceSpec spec,
            List<Task> tasks,
            List<Node> nodes,
            Instant now,
            CrashThresholds thresholds) {
        Slots slots = Slots.of(service, spec, Place.all(tasks), nodes);
        ServiceVerdict worst = slots.missing().isEmpty() ? new Idle() : new Starting();
        for (Place place : slots.kept()) {
            ServiceVerdict verdict = ofSlot(spec, place, now, thresholds);
            if (severity(verdict) > severity(worst) && isAwaited(place, nodes)) {
                worst = verdict;
            }
        }
        return worst;
    }

    static ServiceVerdict ofSlot(ServiceSpec spec, Place place, Instant now, CrashThresholds thresholds) {
        Task task = currentTask(place);
        return isCrashLooping(spec, place, task, now, thresholds)
                ? new CrashLooping(SlotHealth.restarts(task), SlotHealth.previousExit(place, task))
                : ofTask(spec, task, now);
    }

    /** The verdict at this moment, without the slot's history, so never {@link CrashLooping}. */
    static ServiceVerdict ofTask(ServiceSpec spec, Task task, Instant now) {
        if (!fillsSlot(task)) {
            return afterExit(spec, task);
        }
        if (task.serving() instanceof Serving.In && SlotHealth.isLongRunning(spec)) {
            return new Up();
        }
        if (task.awaitsNextRun(now)) {
            return new Idle();
        }
        boolean blocked = task.volumeWait().isPresent()
                || task.waitsFor(WaitReason.Unschedulable.class)
                || task.waitsFor(WaitReason.Network.class);
        return blocked ? new Blocked(task) : new Starting();
    }

    /** The task that decides a slot's verdict. A live task ranks above a newer one that failed to replace it. */
    static Task currentTask(Place place) {
        for (Task task : place.tasks().reversed()) {
            if (fillsSlot(task)) {
                return task;
            }
        }
        return place.newest();
    }

    /** A global service's task on a node that is down or out of sync is not waited for. */
    static boolean isAwaited(Place place, List<Node> nodes) {
        return !(place.slot() instanceof Slot.OnNode(NodeId id))
                || nodes.stream()
                        .noneMatch(node -> node.id().equals(id)
                                && (node.status().state() == Node.State.DOWN || node.isOutOfSync()));
    }

    /** Whether there is nothing to wait for. */
    default boolean isUpOrIdle() {
        return this instanceof Up || this instanceof Idle;
    }

    private static ServiceVerdict afterExit(ServiceSpec spec, Task task) {
        Restart restart = spec.restart();
        boolean canComplete = spec.mode().job() || restart.condition() != Restart.Condition.ANY || restart.periodic();
        if (task.phase() == Phase.COMPLETE) {
            return canComplete ? new Idle() : new Blocked(task);
        }
        // A run-once task that was lost or stopped is not replaced either.
        boolean finished = !task.alive() && !task.shouldRun();
        return finished || task.phase().failure() ? new Blocked(task) : new Starting();
    }

    private static boolean isCrashLooping(
            ServiceSpec spec, Place place, Task task, Instant now, CrashThresholds thresholds) {
        int restarts = SlotHealth.restarts(task);
        if (restarts < 2 || !fillsSlot(task)) {
            return false;
        }
        Optional<Task> exit = SlotHealth.previousExit(place, task);
        Optional<Task> crash = exit.filter(ended -> SlotHealth.isKeptRunning(spec) && SlotHealth.crashed(spec, ended));
        Instant start = thresholds.crashesAfter().orElse(null);
        if (start != null
                && crash.filter(ended -> ended.status().at().isAfter(start)).isEmpty()) {
            return false;
        }
        Optional<Duration> longestRun = longestRunAfter(exit, place, now);
        if (crash.isPresent() && longestRun.orElse(Duration.ZERO).compareTo(SlotHealth.lifetime(crash.get())) < 0) {
            return true;
        }
        return restarts >= thresholds.restarts()
                && longestRun
                        .filter(run -> run.compareTo(thresholds.recovery()) >= 0)
                        .isEmpty();
    }

    /** A moved task inherits the restart count, so the task that it replaced can show that the slot had recovered. */
    private static Optional<Duration> longestRunAfter(Optional<Task> exit, Place place, Instant now) {
        return place.tasks().stream()
                .filter(task -> exit.isEmpty()
                        || task.creationOrder().compareTo(exit.get().creationOrder()) > 0)
                .flatMap(task -> task
                        .status()
                        .runningSince()
                        .map(since -> Duration.between(
                                since, task.alive() ? now : task.status().at()))
                        .stream())
                .max(Comparator.naturalOrder());
    }

    private static boolean fillsSlot(Task task) {
        return task.alive() && task.occupiesSlot();
    }

    private static int severity(ServiceVerdict verdict) {
        return switch (verdict) {
            case Idle _ -> 0;
            case Up _ -> 1;
            case Starting _ -> 2;
            case Blocked _ -> 3;
            case CrashLooping _ -> 4;
        };
    }
}
