package io.stackctl.report;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.rollout.Evictions;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.view.StackPhase;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/**
 * Whether a service needs an operator's attention, and why. It is not tied to a deploy.
 *
 * @param reason the cause of the state; empty if there is nothing to explain
 * @param failedTask the failed task whose log explains the state
 * @param since when the problem began, as far as the retained tasks show; empty if there is no problem
 */
public record ServiceHealth(
        Level level, State state, String reason, Optional<Task> failedTask, Optional<Instant> since) {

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

    /** What the service is doing, or what is wrong with it. */
    public enum State {
        QUARANTINED,
        FAILED,
        FAILED_TO_START,
        UPDATE_FAILED,
        ROLLBACK_FAILED,
        LAST_RUN_FAILED,
        CANNOT_BE_PLACED,
        CANNOT_START,
        CANNOT_STOP,
        RESTARTING,
        UNHEALTHY,
        DEGRADED,
        /** A task that runs to completion is on a node that is down. */
        UNKNOWN,
        WAITING,
        ROLLING_BACK,
        ROLLED_BACK,
        CANARY,
        PAUSED,
        STARTING,
        UPDATING,
        STOPPING,
        REMOVING,
        HEALTHY,
        RUNNING,
        SCHEDULED,
        COMPLETED,
        FAILURE_IGNORED,
        SCALED_TO_0,
        STOPPED;

        /** The state in a few words, such as {@code update failed}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    public static ServiceHealth of(ServiceState service, List<Node> nodes, Instant now) {
        var status = new StackStatus(
                Revision.ZERO, "", StackPhase.SETTLED, 0, List.of(service), nodes, now, Optional.empty());
        return new Assessment(service, nodes, now, SlotView.of(status, service), Replicas.of(service, nodes)).health();
    }

    private ServiceHealth(Level level, State state, String reason, Optional<Task> failedTask) {
        this(
                level,
                state,
                reason,
                failedTask,
                failedTask.map(task -> task.status().at()));
    }

    ServiceHealth ofEarlierRelease() {
        return new ServiceHealth(level, state, "in an earlier release", Optional.empty(), since);
    }

    private ServiceHealth withSince(Instant start) {
        return new ServiceHealth(level, state, reason, failedTask, Optional.of(start));
    }

    private static ServiceHealth withoutTask(Level level, State state, String reason) {
        return new ServiceHealth(level, state, TaskDescriptions.oneLine(reason), Optional.empty());
    }

    private record Assessment(
            ServiceState service, List<Node> nodes, Instant now, List<SlotView> slots, Replicas replicas) {
        ServiceHealth health() {
            if (service.quarantine().isPresent()) {
                return withoutTask(
                                Level.FAILED,
                                State.QUARANTINED,
                                service.quarantine().get().explanation())
                        .withSince(service.quarantine().get().since());
            }
            if (service.service().removing()) {
                return withoutTask(Level.BUSY, State.REMOVING, "");
            }
            if (service.service().stopped()) {
                return service.tasks().stream().anyMatch(Task::alive)
                        ? withoutTask(Level.BUSY, State.STOPPING, "")
                        : withoutTask(Level.IDLE, State.STOPPED, "");
            }
            Progress progress = service.service().progress();
            if (progress instanceof Progress.Paused paused && !paused.userRequested()) {
                return failedRollout(paused).withSince(paused.at());
            }
            // A problem of the tasks outranks every other state of a rollout.
            Optional<ServiceHealth> taskProblem = taskProblem();
            if (taskProblem.isPresent()) {
                return taskProblem.get();
            }
            return switch (progress) {
                case Progress.Paused paused -> healthWhileHeld(paused);
                case Progress.Rolling rolling when rolling.isRollingBack() -> healthDuringRollback(rolling);
                case Progress.Rolling _ -> healthDuringRollout();
                case Progress.RolledBack(var cause, var at)
                when !cause.isRequested() ->
                    explain(Level.WARNING, State.ROLLED_BACK, cause).withSince(at);
                case Progress.RolledBack _, Progress.Settled _ -> healthWhenSettled();
            };
        }

        private ServiceHealth healthWhileHeld(Progress.Paused paused) {
            State state = HeldUpdates.isCanary(service) ? State.CANARY : State.PAUSED;
            return withoutTask(Level.HELD, state, paused.why()).withSince(paused.at());
        }

        /** A rollback in progress is a warning only if one of this service's own tasks caused it. */
        private ServiceHealth healthDuringRollback(Progress.Rolling rolling) {
            Optional<RolloutCause> cause = rolling.cause();
            if (cause.isPresent() && cause.get().failedTask().isPresent()) {
                return explain(Level.WARNING, State.ROLLING_BACK, cause.get()).withSince(rolling.startedAt());
            }
            return withoutTask(Level.BUSY, State.ROLLING_BACK, waitReason());
        }

        private ServiceHealth failedRollout(Progress.Paused paused) {
            State state = failedState(paused);
            if (paused.cause().failedTask().isPresent()) {
                return explain(Level.FAILED, state, paused.cause());
            }
            Optional<ServiceHealth> placementProblem = placementProblem(Level.FAILED);
            if (placementProblem.isPresent()) {
                return placementProblem.get();
            }
            return explain(Level.FAILED, state, paused.cause());
        }

        private State failedState(Progress.Paused paused) {
            if (paused.isPausedRollback()) {
                return State.ROLLBACK_FAILED;
            }
            if (service.spec().mode().job()) {
                return State.FAILED;
            }
            if (service.service().previous().isPresent()) {
                return State.UPDATE_FAILED;
            }
            boolean ranAndFailed = !SlotHealth.isLongRunning(service.spec())
                    && blamedTask(paused.cause())
                            .filter(TaskFailureCause::hasStarted)
                            .isPresent();
            return ranAndFailed ? State.FAILED : State.FAILED_TO_START;
        }

        /** If a task is behind the cause, the reason is that task's error. */
        private ServiceHealth explain(Level level, State state, RolloutCause cause) {
            Optional<Task> failedTask = blamedTask(cause);
            if (failedTask.isEmpty()) {
                return withoutTask(level, state, StoredCauses.text(cause));
            }
            String reason = describeCause(failedTask.get());
            if (cause instanceof RolloutCause.RollbackRefused refused) {
                reason += TaskDescriptions.oneLine(refused.refusalText());
            }
            return new ServiceHealth(level, state, reason, failedTask);
        }

        private Optional<Task> blamedTask(RolloutCause cause) {
            return new BlamedTasks(List.of(service), List.of())
                    .ofRollout(service, cause)
                    .map(ReleaseFacts.WitnessedTask::task);
        }

        /** Explains why the task stopped a rollout, or does not start. */
        private String describeCause(Task task) {
            if (task.phase().failure() || task.phase() == Phase.COMPLETE) {
                return failure(task);
            }
            if (task.status().unhealthy()) {
                return label(task) + " did not become healthy in time: " + TaskDescriptions.cause(task);
            }
            return label(task) + " " + UnreadyTasks.event(task, service, "", nodes, now, Optional.empty());
        }

        /** Problems of the tasks themselves, which can occur in any state of a rollout. */
        private Optional<ServiceHealth> taskProblem() {
            if (service.spec().schedule().isPresent()) {
                return placementProblem(Level.WARNING).or(this::lastRunProblem).or(this::lostRun);
            }
            Level level = outageLevel();
            return newest(RestartRules::isStoppedByClient)
                    .map(task -> withoutTask(
                                    Level.WARNING,
                                    State.STOPPED,
                                    label(task) + ": " + task.status().error().orElseThrow())
                            .withSince(task.status().at()))
                    .or(() -> placementProblem(level))
                    .or(() -> stopProblem(level))
                    .or(() -> evictionProblem(level))
                    .or(() -> failureProblem(level))
                    .or(() -> healthCheckProblem(level))
                    .or(this::lostRun);
        }

        private Optional<ServiceHealth> lostRun() {
            if (SlotHealth.isLongRunning(service.spec())) {
                return Optional.empty();
            }
            return slots.stream()
                    .flatMap(slot -> slot.task().stream())
                    .filter(task -> task.occupiesSlot() && TaskDescriptions.isUnknown(task, nodes))
                    .findFirst()
                    .map(task -> withoutTask(
                                    Level.WARNING,
                                    State.UNKNOWN,
                                    label(task) + " may still be running or may have ended; its node is down")
                            .withSince(unreachableSince(task)));
        }

        private Optional<ServiceHealth> evictionProblem(Level level) {
            return service.evictedTask(nodes, now)
                    .map(task -> withoutTask(level, State.STOPPED, label(task) + " " + Evictions.EXPLANATION)
                            .withSince(task.status().at()));
        }

        private Level outageLevel() {
            return replicas.running() == 0 ? Level.FAILED : Level.WARNING;
        }

        private Optional<ServiceHealth> healthCheckProblem(Level level) {
            return newest(task -> task.occupiesSlot() && task.status().unhealthy())
                    .map(task -> new ServiceHealth(
                            level,
                            State.UNHEALTHY,
                            label(task) + ": " + TaskDescriptions.cause(task),
                            Optional.of(task)));
        }

        private Optional<ServiceHealth> placementProblem(Level level) {
            Optional<Task> unplaced = newest(Assessment::cannotBePlaced);
            if (unplaced.isPresent()) {
                Task task = unplaced.get();
                return Optional.of(withoutTask(
                                level, State.CANNOT_BE_PLACED, task.waiting().orElseThrow())
                        .withSince(task.createdAt()));
            }
            Optional<Task> withoutVolume = newest(task -> task.volumeWait().isPresent());
            return withoutVolume.map(task -> withoutTask(
                            level, State.CANNOT_START, task.blockedMessage().orElseThrow())
                    .withSince(task.createdAt()));
        }

        private static boolean cannotBePlaced(Task task) {
            return task.alive()
                    && task.occupiesSlot()
                    && task.node().isEmpty()
                    && task.waiting().isPresent()
                    && !task.waitsFor(WaitReason.RestartDelay.class);
        }

        private Optional<ServiceHealth> stopProblem(Level level) {
            return newest(task -> task.stopFailure().isPresent())
                    .map(task -> withoutTask(
                                    level,
                                    State.CANNOT_STOP,
                                    label(task) + ": " + task.stopFailure().orElseThrow())
                            .withSince(task.status().at()));
        }

        private Optional<ServiceHealth> lastRunProblem() {
            return newest(task -> task.phase().failure() || task.phase() == Phase.COMPLETE)
                    .filter(task -> task.phase().failure())
                    .map(task ->
                            new ServiceHealth(Level.WARNING, State.LAST_RUN_FAILED, failure(task), Optional.of(task)));
        }

        private Optional<ServiceHealth> failureProblem(Level level) {
            for (var slot : slots) {
                Optional<Task> failedTask = currentFailure(slot);
                if (failedTask.isPresent()) {
                    State state = slot.stage() == SlotView.Stage.FAILED ? State.FAILED : State.RESTARTING;
                    return Optional.of(new ServiceHealth(level, state, failure(failedTask.get()), failedTask)
                            .withSince(firstFailureTime(slot.task().orElseThrow(), failedTask.get())));
                }
            }
            return Optional.empty();
        }

        /** The slot's last failed task, unless the slot has recovered. */
        private Optional<Task> currentFailure(SlotView slot) {
            if (slot.task().filter(IgnoredFailures::isMarked).isPresent()) {
                return Optional.empty();
            }
            if (slot.task().isEmpty() || slot.stage() == SlotView.Stage.FAILED) {
                return slot.task();
            }
            Task current = slot.task().get();
            boolean restarting =
                    slot.stage() == SlotView.Stage.DONE ? isCrashLooping(current) : SlotHealth.restarts(current) > 0;
            return restarting
                    ? lastEndedTaskInSlot(current).or(() -> slot.task().filter(this::isCrashLooping))
                    : Optional.empty();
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
                    .sorted(Comparator.comparing(Task::creationOrder).reversed())
                    .limit(SlotHealth.restarts(current))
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

        private boolean isCrashLooping(Task task) {
            // Finding the slot's history is too costly to do for every healthy task.
            if (SlotHealth.restarts(task) == 0) {
                return false;
            }
            List<Task> history = service.tasks().stream()
                    .filter(other -> other.slot().equals(task.slot()))
                    .toList();
            return ServiceVerdict.ofSlot(service.spec(), SlotTasks.all(history).getFirst(), now)
                    instanceof ServiceVerdict.CrashLooping;
        }

        private ServiceHealth healthDuringRollout() {
            if (service.spec().mode().job()) {
                return withoutTask(Level.BUSY, State.RUNNING, waitReason());
            }
            return withoutTask(
                    Level.BUSY,
                    service.service().previous().isPresent() ? State.UPDATING : State.STARTING,
                    waitReason());
        }

        private ServiceHealth healthWhenSettled() {
            if (service.spec().schedule().isPresent()) {
                return service.tasks().stream().anyMatch(Task::alive)
                        ? withoutTask(Level.OK, State.RUNNING, waitReason())
                        : withoutTask(Level.IDLE, State.SCHEDULED, "");
            }
            Optional<Task> ignored = slots.stream()
                    .flatMap(slot -> slot.task().stream())
                    .filter(IgnoredFailures::isMarked)
                    .findFirst();
            if (ignored.isPresent() && slots.stream().allMatch(slot -> slot.stage() == SlotView.Stage.DONE)) {
                return withoutTask(Level.IDLE, State.FAILURE_IGNORED, failure(ignored.get()));
            }
            if (service.spec().mode().job()) {
                return replicas.completed() >= replicas.completions()
                        ? withoutTask(Level.IDLE, State.COMPLETED, "")
                        : withoutTask(Level.BUSY, State.RUNNING, waitReason());
            }
            if (slots.isEmpty() && replicas.desired() == 0) {
                return service.spec().mode().onEachNode()
                        ? withoutTask(
                                        Level.WARNING,
                                        State.CANNOT_BE_PLACED,
                                        "no available node meets its placement constraints")
                                .withSince(lastChange(_ -> true))
                        : withoutTask(Level.IDLE, State.SCALED_TO_0, "");
            }
            Optional<Task> unreachableTask = newest(task -> task.alive() && task.occupiesSlot() && isUnreachable(task));
            if (unreachableTask.isPresent() && replicas.running() < replicas.desired()) {
                return withoutTask(outageLevel(), State.DEGRADED, label(unreachableTask.get()) + " is unreachable")
                        .withSince(unreachableSince(unreachableTask.get()));
            }
            if (slots.stream().anyMatch(slot -> slot.stage() != SlotView.Stage.DONE)) {
                return healthWhileStarting();
            }
            if (replicas.running() == 0) {
                boolean awaitsNextRun = service.tasks().stream().anyMatch(task -> task.awaitsNextRun(now));
                return withoutTask(Level.IDLE, awaitsNextRun ? State.SCHEDULED : State.COMPLETED, "");
            }
            return healthWhileRunning();
        }

        private ServiceHealth healthWhileStarting() {
            String reason = waitReason();
            if (reason.isEmpty() && service.verdict(nodes, now) instanceof ServiceVerdict.Blocked(var task)) {
                return withoutTask(outageLevel(), State.CANNOT_START, describeCause(task))
                        .withSince(task.status().at());
            }
            if (reason.isEmpty()) {
                return withoutTask(Level.BUSY, State.STARTING, "");
            }
            Task waiting =
                    newest(task -> task.alive() && task.waiting().isPresent()).orElseThrow();
            return withoutTask(Level.WARNING, State.WAITING, reason).withSince(waiting.createdAt());
        }

        /**
         * Reports the service as degraded if a running task has an error. With only a warning, such as an unenforced
         * limit, it stays OK.
         */
        private ServiceHealth healthWhileRunning() {
            Optional<Task> withError =
                    newest(task -> TaskDescriptions.problem(task).isPresent()
                            && task.status().error().isPresent());
            if (withError.isPresent()) {
                return withoutTask(Level.WARNING, State.DEGRADED, problem(withError.get()))
                        .withSince(withError.get().status().at());
            }
            Optional<Task> withWarning =
                    newest(task -> TaskDescriptions.problem(task).isPresent());
            State state = TaskDescriptions.hasHealthcheck(service) ? State.HEALTHY : State.RUNNING;
            return withoutTask(Level.OK, state, withWarning.map(this::problem).orElse(""));
        }

        private String problem(Task task) {
            return label(task) + ": " + TaskDescriptions.problem(task).orElseThrow();
        }

        private String waitReason() {
            return newest(task -> task.alive()
                            && task.occupiesSlot()
                            && !task.awaitsNextRun(now)
                            && task.waiting().isPresent())
                    .flatMap(Task::waiting)
                    .orElse("");
        }

        private Instant unreachableSince(Task task) {
            return task.status().processExited()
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
            return task.status().processExited()
                    || nodes.stream()
                            .anyMatch(node -> node.status().state() == Node.State.DOWN
                                    && task.node().equals(Optional.of(node.id())));
        }

        private Optional<Task> newest(Predicate<Task> filter) {
            return service.tasks().stream().filter(filter).max(Comparator.comparing(Task::creationOrder));
        }

        /** A live task stands in for failures that the history has dropped. */
        private String failure(Task task) {
            return label(task) + ": "
                    + (task.alive()
                            ? "failed " + SlotHealth.restarts(task) + " times in a row"
                            : TaskDescriptions.failure(task));
        }

        private String label(Task task) {
            return new SlotView(task.slot(), Optional.of(task), Optional.empty(), SlotView.Stage.FAILED).label(nodes);
        }
    }
}
