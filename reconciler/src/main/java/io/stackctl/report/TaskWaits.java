package io.stackctl.report;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Explains why a task that has neither an error nor a scheduling problem is still not running. */
public final class TaskWaits {
    /** Shorter waits are not reported, because they are normal when a task starts. */
    static final Duration MIN_REPORTED_WAIT = Duration.ofSeconds(10);

    private TaskWaits() {}

    /** A prepared task beside one that still serves has not passed the replacement gate. */
    private static Optional<String> heldBack(Task task, List<Task> serviceTasks) {
        return serviceTasks.stream()
                .filter(other -> other.slot().equals(task.slot()) && other.serving() instanceof Serving.InRotation)
                .findFirst()
                .map(old -> "waiting for the other replicas to be up before task " + old.id() + " is stopped");
    }

    /** {@code serviceTasks} are the tasks of the same service. */
    public static Optional<String> reason(Task task, List<Task> serviceTasks, Instant now) {
        if (!isOnItsWay(task, now) || now.isBefore(task.createdAt().plus(MIN_REPORTED_WAIT))) {
            return Optional.empty();
        }
        return knownReason(task, serviceTasks, now)
                .or(() -> Optional.of("its node has not reported what it waits for")
                        .filter(_ -> isUnexplained(task, now)));
    }

    private static boolean isOnItsWay(Task task, Instant now) {
        return task.occupiesSlot()
                && task.node().isPresent()
                && task.phase().compareTo(Phase.RUNNING) < 0
                && !now.isBefore(task.notBefore());
    }

    private static boolean awaitsPermission(Task task) {
        return task.phase() == Phase.READY && task.desired() == Desired.READY;
    }

    /** Returns a reason that the state shows, however short the wait has been. */
    public static Optional<String> knownReason(Task task, List<Task> serviceTasks, Instant now) {
        if (!isOnItsWay(task, now)) {
            return Optional.empty();
        }
        if (task.status().activity().isWaiting()) {
            return Optional.of(task.status().message());
        }
        if (awaitsHealthCheck(task)) {
            return Optional.of("its container runs, but is not ready yet");
        }
        if (task.status().held()) {
            return Optional.of("its container runs, but is not listening on its ports yet");
        }
        if (awaitsPermission(task)) {
            return serviceTasks.stream()
                    .filter(other -> other.slot().equals(task.slot()) && other.alive() && !other.occupiesSlot())
                    .findFirst()
                    .map(old -> "waiting for task " + old.id() + " to stop"
                            + old.status().error().map(error -> ": " + error).orElse(""))
                    .or(() -> heldBack(task, serviceTasks));
        }
        return Optional.empty();
    }

    /** Whether the container runs, and its agent has not reported it as ready or as waiting for a port. */
    static boolean awaitsHealthCheck(Task task) {
        return task.phase() == Phase.STARTING
                && task.status().activity().isProcessStarted()
                && !task.status().held();
    }

    private static boolean isUnexplained(Task task, Instant now) {
        return !awaitsPermission(task) && !now.isBefore(task.status().at().plus(MIN_REPORTED_WAIT));
    }
}
