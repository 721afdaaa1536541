package io.stackctl.cli.progress;

import io.stackctl.cli.client.state.Replicas;
import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cli.client.state.StackStatus;
import io.stackctl.cli.listing.TaskWaits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Task;
import io.stackctl.problem.ProblemLimits;
import io.stackctl.view.StackPhase;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Whether a service needs an operator's attention, and why. Unlike a {@link ServiceView}, it is not tied to a deploy.
 *
 * @param state the state in a few words, such as {@code update failed}
 * @param reason the cause of the state; empty if there is nothing to explain
 * @param failedTask the failed task whose log explains the state
 * @param since when the problem began, as far as the retained tasks show; empty if there is no problem
 */
public record ServiceHealth(
        Level level, String state, String reason, Optional<Task> failedTask, Optional<Instant> since) {
    /** Matches the part of a rollout's status message that names the failed task but not its error. */
    private static final Pattern FAILED_TASK =
            Pattern.compile(" due to failure or early termination of task ([\\w-]+)");

    /** The waiting reason of a task that the scheduler has not tried to place yet. */
    private static final String RESTART_DELAY = "waiting for the restart delay";

    /** The most urgent level comes first. */
    public enum Level {
        FAILED,
        WARNING,
        /** A rollout waits for the operator. */
        HELD,
        /** A change is in progress. */
        BUSY,
        OK,
        /** No task runs, and none should. */
        IDLE
    }

    public static ServiceHealth of(ServiceState service, List<Node> nodes, Instant now) {
        var status = new StackStatus(
                Revision.ZERO, "", StackPhase.SETTLED, 0, List.of(service), nodes, now, Optional.empty());
        return new Assessment(service, nodes, now, SlotView.of(status, service), Replicas.of(service, nodes)).health();
    }

    private ServiceHealth(Level level, String state, String reason, Optional<Task> failedTask) {
        this(
                level,
                state,
                reason,
                failedTask,
                failedTask.map(task -> task.status().at()));
    }

    private ServiceHealth withSince(Instant start) {
        return new ServiceHealth(level, state, reason, failedTask, Optional.of(start));
    }

    private static ServiceHealth withoutTask(Level level, String state, String reason) {
        return new ServiceHealth(level, state, TaskDescriptions.oneLine(reason), Optional.empty());
    }

    private record Assessment(
            ServiceState service, List<Node> nodes, Instant now, List<SlotView> slots, Replicas replicas) {
        ServiceHealth health() {
            if (service.quarantine().isPresent()) {
                return withoutTask(
                                Level.FAILED,
                                "quarantined",
                                service.quarantine().get().explanation())
                        .withSince(service.quarantine().get().since());
            }
            if (service.service().removing()) {
                return withoutTask(Level.BUSY, "removing", "");
            }
            if (service.service().stopped()) {
                return service.tasks().stream().anyMatch(Task::alive)
                        ? withoutTask(Level.BUSY, "stopping", "")
                        : withoutTask(Level.IDLE, "stopped", "");
            }
            return switch (service.service().progress()) {
                case Progress.Paused paused
                when paused.asked() ->
                    taskProblem()
                            .orElseGet(() -> withoutTask(Level.HELD, HeldUpdates.state(service), paused.why())
                                    .withSince(paused.at()));
                case Progress.Paused paused -> failedRollout(paused).withSince(paused.at());
                case Progress.Rolling rolling
                when rolling.direction() == Progress.Direction.BACK ->
                    taskProblem()
                            .orElseGet(() -> rolling.why()
                                    .filter(FAILED_TASK.asPredicate())
                                    .map(message -> withTaskCause(Level.WARNING, "rolling back", message)
                                            .withSince(rolling.startedAt()))
                                    .orElseGet(() -> withoutTask(Level.BUSY, "rolling back", waitReason())));
                case Progress.Rolling _ -> taskProblem().orElseGet(this::healthDuringRollout);
                case Progress.RolledBack rolledBack
                when rolledBack.failed() ->
                    taskProblem()
                            .orElseGet(() -> withTaskCause(Level.WARNING, "rolled back", rolledBack.why())
                                    .withSince(rolledBack.at()));
                case Progress.RolledBack _, Progress.Settled _ -> taskProblem().orElseGet(this::healthWhenSettled);
            };
        }

        private ServiceHealth failedRollout(Progress.Paused paused) {
            String state;
            if (paused.direction() == Progress.Direction.BACK) {
                state = "rollback failed";
            } else if (service.spec().mode().job()) {
                state = "failed";
            } else {
                state = service.service().previous().isPresent() ? "update failed" : "failed to start";
            }
            if (FAILED_TASK.matcher(paused.why()).find()) {
                return withTaskCause(Level.FAILED, state, paused.why());
            }
            return placementProblem(Level.FAILED)
                    .orElseGet(() -> new ServiceHealth(
                            Level.FAILED,
                            state,
                            TaskDescriptions.oneLine(paused.why()),
                            newest(this::isCurrentVersionFailure)));
        }

        /** Replaces the task ID in a rollout's message with that task's error. */
        private ServiceHealth withTaskCause(Level level, String state, String message) {
            var match = FAILED_TASK.matcher(message);
            if (!match.find()) {
                return withoutTask(level, state, message);
            }
            var id = match.group(1);
            // Fall back to the newest failure, because repeated restarts may have pushed the named task out of the task
            // history.
            var failedTask = newest(task -> task.id().value().equals(id))
                    .or(() -> newest(task -> task.phase().failure()));
            var cause = failedTask
                    .map(this::describeCause)
                    .orElse("a new task failed, and is no longer in the task history");
            return new ServiceHealth(
                    level, state, cause + TaskDescriptions.oneLine(message.substring(match.end())), failedTask);
        }

        /**
         * Explains why the task stopped a rollout. If it neither failed nor exited, it must have missed the progress
         * deadline.
         */
        private String describeCause(Task task) {
            if (task.phase().failure() || task.phase() == Phase.COMPLETE) {
                return failure(task);
            }
            return label(task)
                    + (task.status().unhealthy()
                            ? " did not become healthy in time"
                            : " was not serving within x-progress-deadline")
                    + task.waiting()
                            .or(task.status()::error)
                            .or(() -> TaskWaits.reason(task, service.tasks(), now))
                            .map(message -> ": " + TaskDescriptions.oneLine(message))
                            .orElse("");
        }

        /** Problems of the tasks themselves, which can occur in any state of a rollout. */
        private Optional<ServiceHealth> taskProblem() {
            if (service.spec().schedule().isPresent()) {
                return placementProblem(Level.WARNING).or(this::lastRunProblem);
            }
            var level = replicas.running() == 0 ? Level.FAILED : Level.WARNING;
            return placementProblem(level)
                    .or(() -> stopProblem(level))
                    .or(() -> failureProblem(level))
                    .or(() -> healthCheckProblem(level));
        }

        private Optional<ServiceHealth> healthCheckProblem(Level level) {
            return newest(task -> task.staying() && task.status().unhealthy())
                    .map(task -> new ServiceHealth(
                            level, "unhealthy", label(task) + ": " + TaskDescriptions.cause(task), Optional.of(task)));
        }

        private Optional<ServiceHealth> placementProblem(Level level) {
            return newest(task -> task.alive()
                            && task.staying()
                            && task.node().isEmpty()
                            && task.waiting()
                                    .filter(message -> !message.equals(RESTART_DELAY))
                                    .isPresent())
                    .map(task -> withoutTask(
                                    level, "cannot be placed", task.waiting().orElseThrow())
                            .withSince(task.createdAt()))
                    .or(() -> newest(task -> task.volumeWait().isPresent())
                            .map(task -> withoutTask(
                                            level,
                                            "cannot start",
                                            task.obstacle().orElseThrow())
                                    .withSince(task.createdAt())));
        }

        private Optional<ServiceHealth> stopProblem(Level level) {
            return newest(task -> task.stopFailure().isPresent())
                    .map(task -> withoutTask(
                                    level,
                                    "cannot stop",
                                    label(task) + ": " + task.stopFailure().orElseThrow())
                            .withSince(task.status().at()));
        }

        private Optional<ServiceHealth> lastRunProblem() {
            return newest(task -> task.phase().failure() || task.phase() == Phase.COMPLETE)
                    .filter(task -> task.phase().failure())
                    .map(task -> new ServiceHealth(Level.WARNING, "last run failed", failure(task), Optional.of(task)));
        }

        private Optional<ServiceHealth> failureProblem(Level level) {
            for (var slot : slots) {
                var failedTask = switch (slot.stage()) {
                    case FAILED -> slot.task();
                    case IN_PROGRESS ->
                        slot.task()
                                .filter(task -> task.attempts().consecutive() > 0)
                                .flatMap(this::lastEndedTaskInSlot);
                    case DONE -> slot.task().filter(this::isCrashLooping).flatMap(this::lastEndedTaskInSlot);
                };
                if (failedTask.isPresent()) {
                    var state = slot.stage() == SlotView.Stage.FAILED ? "failed" : "restarting";
                    return Optional.of(new ServiceHealth(level, state, failure(failedTask.get()), failedTask)
                            .withSince(firstFailureTime(slot.task().orElseThrow(), failedTask.get())));
                }
            }
            return Optional.empty();
        }

        /**
         * Returns when the slot's consecutive failures began: the time at which the oldest of those tasks that is still
         * retained ended.
         */
        private Instant firstFailureTime(Task current, Task last) {
            return service.tasks().stream()
                    .filter(task -> task.slot().equals(current.slot())
                            && !task.alive()
                            && !task.id().equals(current.id()))
                    .sorted(Comparator.comparing(Task::born).reversed())
                    .limit(current.attempts().consecutive())
                    .map(task -> task.status().at())
                    .reduce(last.status().at(), BinaryOperator.minBy(Comparator.naturalOrder()));
        }

        /**
         * Returns the slot's newest task that failed or completed. A task that exits with code 0 and is restarted
         * counts too.
         */
        private Optional<Task> lastEndedTaskInSlot(Task task) {
            return newest(other ->
                    other.slot().equals(task.slot()) && (other.phase().failure() || other.phase() == Phase.COMPLETE));
        }

        /**
         * Whether the task started only recently, after repeated failures. Without this check, a service would look
         * healthy between two crashes.
         */
        private boolean isCrashLooping(Task task) {
            return task.alive()
                    && task.attempts().consecutive() > 1
                    && task.status()
                            .runningSince()
                            .filter(since -> now.isBefore(since.plus(ProblemLimits.RECOVERY_PERIOD)))
                            .isPresent();
        }

        private ServiceHealth healthDuringRollout() {
            if (service.spec().mode().job()) {
                return withoutTask(Level.BUSY, "running", waitReason());
            }
            return withoutTask(
                    Level.BUSY, service.service().previous().isPresent() ? "updating" : "starting", waitReason());
        }

        private ServiceHealth healthWhenSettled() {
            if (service.spec().schedule().isPresent()) {
                return service.tasks().stream().anyMatch(Task::alive)
                        ? withoutTask(Level.OK, "running", waitReason())
                        : withoutTask(Level.IDLE, "scheduled", "");
            }
            if (service.spec().mode().job()) {
                return replicas.completed() >= replicas.completions()
                        ? withoutTask(Level.IDLE, "completed", "")
                        : withoutTask(Level.BUSY, "running", waitReason());
            }
            if (slots.isEmpty() && replicas.desired() == 0) {
                return service.spec().mode().onEachNode()
                        ? withoutTask(
                                        Level.WARNING,
                                        "cannot be placed",
                                        "no available node meets its placement constraints")
                                .withSince(lastChange(_ -> true))
                        : withoutTask(Level.IDLE, "scaled to 0", "");
            }
            var unreachableTask = newest(task -> task.alive() && task.staying() && isUnreachable(task));
            if (unreachableTask.isPresent() && replicas.running() < replicas.desired()) {
                return withoutTask(
                                replicas.running() == 0 ? Level.FAILED : Level.WARNING,
                                "degraded",
                                label(unreachableTask.get()) + " is unreachable")
                        .withSince(unreachableSince(unreachableTask.get()));
            }
            if (slots.stream().anyMatch(slot -> slot.stage() != SlotView.Stage.DONE)) {
                var message = waitReason();
                return message.isEmpty()
                        ? withoutTask(Level.BUSY, "starting", "")
                        : withoutTask(Level.WARNING, "waiting", message)
                                .withSince(newest(task ->
                                                task.alive() && task.waiting().isPresent())
                                        .orElseThrow()
                                        .createdAt());
            }
            if (replicas.running() == 0) {
                boolean awaitsNextRun = service.tasks().stream().anyMatch(task -> task.rests(now));
                return withoutTask(Level.IDLE, awaitsNextRun ? "scheduled" : "completed", "");
            }
            return healthWhileRunning();
        }

        /**
         * Reports the service as degraded if a running task has an error. With only a warning, such as an unenforced
         * limit, it stays OK.
         */
        private ServiceHealth healthWhileRunning() {
            var taskWithError = newest(task -> TaskDescriptions.problem(task).isPresent()
                    && task.status().error().isPresent());
            var problem = taskWithError
                    .or(() -> newest(task -> TaskDescriptions.problem(task).isPresent()))
                    .flatMap(task -> TaskDescriptions.problem(task).map(text -> label(task) + ": " + text))
                    .orElse("");
            return taskWithError.isPresent()
                    ? withoutTask(Level.WARNING, "degraded", problem)
                            .withSince(taskWithError.get().status().at())
                    : withoutTask(Level.OK, TaskDescriptions.servingLabel(service), problem);
        }

        private String waitReason() {
            return newest(task -> task.alive()
                            && task.staying()
                            && !task.rests(now)
                            && task.waiting().isPresent())
                    .flatMap(Task::waiting)
                    .orElse("");
        }

        private Instant unreachableSince(Task task) {
            return task.status().halted()
                    ? task.status().at()
                    : lastChange(node -> task.node().equals(Optional.of(node.id())));
        }

        /**
         * Estimates the start of a problem that has no timestamp, as the time of the latest change to the service or to
         * an involved node.
         */
        private Instant lastChange(Predicate<Node> involved) {
            return nodes.stream()
                    .filter(involved)
                    .map(Node::updatedAt)
                    .reduce(service.service().updatedAt(), BinaryOperator.maxBy(Comparator.naturalOrder()));
        }

        private boolean isUnreachable(Task task) {
            return task.status().halted()
                    || nodes.stream()
                            .anyMatch(node -> node.status().state() == Node.State.DOWN
                                    && task.node().equals(Optional.of(node.id())));
        }

        private boolean isCurrentVersionFailure(Task task) {
            return task.phase().failure()
                    && task.version().equals(service.service().version());
        }

        private Optional<Task> newest(Predicate<Task> filter) {
            return service.tasks().stream().filter(filter).max(Comparator.comparing(Task::born));
        }

        private String failure(Task task) {
            return label(task) + ": " + TaskDescriptions.failure(task);
        }

        private String label(Task task) {
            return new SlotView(task.slot(), Optional.of(task), Optional.empty(), SlotView.Stage.FAILED).label(nodes);
        }
    }
}
