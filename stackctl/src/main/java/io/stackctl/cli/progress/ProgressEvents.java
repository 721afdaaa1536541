package io.stackctl.cli.progress;

import io.stackctl.cli.output.Durations;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.report.Expectation;
import io.stackctl.report.HealthCheckOutput;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.report.TaskDescriptions;
import io.stackctl.rollout.RestartRules;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Derives the events between two statuses of a stack, ordered by service and slot. */
public final class ProgressEvents {
    private final Optional<StackStatus> before;
    private final StackStatus after;
    private final Expectation expected;
    private final boolean withCounts;
    private final Map<ServiceId, ServiceState> earlierServices = new TreeMap<>();
    private final List<ProgressEvent> collected = new ArrayList<>();

    private ProgressEvents(Optional<StackStatus> before, StackStatus after, Expectation expected, boolean withCounts) {
        this.withCounts = withCounts;
        this.before = before;
        this.after = after;
        this.expected = expected;
        before.ifPresent(status -> status.services()
                .forEach(service -> earlierServices.put(service.service().id(), service)));
    }

    /**
     * Returns the events as a pure function of two statuses.
     *
     * @param before empty for the first status, in which case events are reported only for tasks that the deploy
     *     created
     */
    public static List<ProgressEvent> between(Optional<StackStatus> before, StackStatus after, Expectation expected) {
        return new ProgressEvents(before, after, expected, true).collect();
    }

    /** For output that counts the tasks in Docker's words. */
    static List<ProgressEvent> withoutCounts(Optional<StackStatus> before, StackStatus after, Expectation expected) {
        return new ProgressEvents(before, after, expected, false).collect();
    }

    private List<ProgressEvent> collect() {
        after.services().stream()
                .sorted(Comparator.comparing(ServiceState::shortName))
                .forEach(this::addServiceEvents);
        return List.copyOf(collected);
    }

    private void addServiceEvents(ServiceState service) {
        Optional<ServiceState> earlier =
                Optional.ofNullable(earlierServices.get(service.service().id()));
        if (before.isEmpty()) {
            addChangeEvent(service);
        }
        Map<TaskId, Task> earlierTasks = new TreeMap<>();
        earlier.ifPresent(state -> state.tasks().forEach(task -> earlierTasks.put(task.id(), task)));
        service.tasks().stream()
                .sorted(Comparator.comparing(Task::slot).thenComparing(Task::creationOrder))
                .forEach(task -> addTaskEvent(service, Optional.ofNullable(earlierTasks.get(task.id())), task));
        addRolloutEvent(service, earlier.map(state -> state.service().progress()));
        earlier.filter(state -> !PlannedChanges.describe(before.orElseThrow(), state, expected)
                        .equals(PlannedChanges.describe(after, service, expected)))
                .ifPresent(_ -> addChangeEvent(service));
        if (withCounts) {
            addCountEvent(service, earlier);
        }
    }

    private void addChangeEvent(ServiceState service) {
        String change = PlannedChanges.describe(after, service, expected);
        if (!change.isEmpty()) {
            collected.add(ProgressEvent.forPeople(service.shortName(), change));
        }
    }

    private void addCountEvent(ServiceState service, Optional<ServiceState> earlier) {
        Optional<RolloutCount> previous =
                earlier.flatMap(state -> RolloutCount.of(before.orElseThrow(), state, expected));
        // The last replica and the end of the rollout may arrive in one status.
        RolloutCount.of(after, service, expected)
                .or(() -> previous.flatMap(count -> RolloutCount.of(
                        after,
                        service,
                        expected,
                        service.service().progress() instanceof Progress.RolledBack
                                ? Progress.Direction.BACK
                                : count.direction())))
                .or(() -> RolloutCount.ofUnseen(after, service, expected).filter(_ -> hasJustChanged(service, earlier)))
                .filter(count -> count.reached() > 0 && !previous.equals(Optional.of(count)))
                .ifPresent(count -> collected.add(ProgressEvent.forPeople(service.shortName(), count.text())));
    }

    /** A service that waits for a pre-deploy command is at rest too, but still has its old version and tasks. */
    private boolean hasJustChanged(ServiceState service, Optional<ServiceState> earlier) {
        if (earlier.isPresent()) {
            return !earlier.get().service().version().equals(service.service().version());
        }
        return after.phase() == StackPhase.SETTLED
                || after.phase() == StackPhase.ROLLED_BACK
                || service.tasks().stream().filter(ProgressEvents::isServing).allMatch(this::isNew);
    }

    private boolean isNew(Task task) {
        return task.creationOrder().revision().compareTo(expected.revision()) >= 0;
    }

    private void addTaskEvent(ServiceState service, Optional<Task> earlier, Task task) {
        boolean relevant = earlier.isPresent() || before.isPresent() || isNew(task);
        if (!relevant) {
            return;
        }
        earlier.ifPresent(previous -> addLateWarnings(service, previous, task));
        String name = service.shortName();
        if (task.phase().failure() && earlier.map(Task::alive).orElse(true)) {
            collected.add(ProgressEvent.failedTask(
                    name, "FAILED " + label(task, after.nodes()) + ": " + TaskDescriptions.failure(task), task));
        } else if (isLostRun(service, task, after)) {
            if (earlier.filter(previous -> isLostRun(service, previous, before.orElseThrow()))
                    .isEmpty()) {
                collected.add(ProgressEvent.of(name, label(task, after.nodes()) + "  " + TaskDescriptions.UNKNOWN));
            }
        } else if (isServing(task) && !earlier.map(ProgressEvents::isServing).orElse(false)) {
            String from = earlier.map(previous -> TaskDescriptions.state(previous, service) + " -> ")
                    .orElse("");
            String state = TaskDescriptions.servingLabel(service);
            String problem =
                    TaskDescriptions.problem(task).map(text -> ", but " + text).orElse("");
            String label = label(task, after.nodes()) + "  ";
            // Which step of a start the previous status happened to show means nothing to a reader.
            collected.add(ProgressEvent.of(
                    name,
                    label + from + state + elapsedSuffix(task, task.createdAt()) + problem,
                    label
                            + (from.isEmpty() ? "" : "starting -> ")
                            + state
                            + elapsedSuffix(task, ownStart(service, task))
                            + problem));
        } else if (task.phase() == Phase.COMPLETE && earlier.map(Task::alive).orElse(true)) {
            String text = label(task, after.nodes()) + "  completed";
            collected.add(ProgressEvent.of(
                    name,
                    text + elapsedSuffix(task, task.createdAt()),
                    text + elapsedSuffix(task, ownStart(service, task))));
        } else if (task.stopFailure().isPresent()
                && !earlier.flatMap(Task::stopFailure).equals(task.stopFailure())) {
            collected.add(ProgressEvent.of(
                    name,
                    label(task, after.nodes()) + "  "
                            + TaskDescriptions.oneLine(task.stopFailure().get())));
        } else if (isNewlyBlocked(earlier, task)) {
            String reason = TaskDescriptions.blockedReason(task, after.nodes());
            collected.add(ProgressEvent.pendingTask(name, label(task, after.nodes()) + "  pending: " + reason, task));
        } else if (task.occupiesSlot() && task.alive()) {
            HealthCheckOutput.describe(task)
                    .filter(text ->
                            !earlier.flatMap(HealthCheckOutput::describe).equals(Optional.of(text)))
                    .ifPresent(text ->
                            collected.add(ProgressEvent.forPeople(name, label(task, after.nodes()) + "  " + text)));
        }
    }

    /** Whether the task's node is down, and no other task will take its place. */
    private static boolean isLostRun(ServiceState service, Task task, StackStatus status) {
        return task.occupiesSlot()
                && !RestartRules.canReschedule(service.spec().restart(), task)
                && TaskDescriptions.isUnknown(task, status.nodes());
    }

    /** The leader warns about a lost port only when the update ends, which is after the task began to serve. */
    private void addLateWarnings(ServiceState service, Task earlier, Task task) {
        if (!isNew(task) || !isServing(earlier) || !isServing(task)) {
            return;
        }
        task.status().warnings().stream()
                .filter(warning -> !earlier.status().warnings().contains(warning))
                .map(warning -> label(task, after.nodes()) + "  warning: " + TaskDescriptions.oneLine(warning))
                .forEach(text -> collected.add(ProgressEvent.forPeople(service.shortName(), text)));
    }

    /** Ignores a task that is only waiting out its restart delay, because the failure has already been reported. */
    private boolean isNewlyBlocked(Optional<Task> earlier, Task task) {
        boolean delayed = task.attempts().total() > 0 && task.notBefore().isAfter(after.at());
        return task.alive()
                && task.blockedMessage().isPresent()
                && (!delayed || task.volumeWait().isPresent())
                && !earlier.flatMap(Task::blockedMessage).equals(task.blockedMessage());
    }

    private void addRolloutEvent(ServiceState service, Optional<Progress> earlier) {
        Progress current = service.service().progress();
        if (earlier.isEmpty() || earlier.get().equals(current)) {
            return;
        }
        switch (current) {
            case Progress.Rolling rolling
            when rolling.isRollingBack() ->
                collected.add(rolling.why()
                        .map(reason -> ProgressEvent.rolloutFailure(service.shortName(), "rolling back", reason))
                        .orElseGet(() -> ProgressEvent.of(service.shortName(), "rolling back")));
            case Progress.Paused paused
            when paused.userRequested() ->
                collected.add(
                        ProgressEvent.of(service.shortName(), "paused: " + TaskDescriptions.oneLine(paused.why())));
            case Progress.Paused paused ->
                collected.add(ProgressEvent.rolloutFailure(service.shortName(), "paused", paused.why()));
            case Progress.RolledBack rolledBack ->
                collected.add(ProgressEvent.rolloutFailure(service.shortName(), "rolled back", rolledBack.why()));
            case Progress.Rolling _, Progress.Settled _ -> {}
        }
    }

    private static boolean isServing(Task task) {
        return task.alive() && task.serving() instanceof Serving.InRotation;
    }

    /** The time that a task has waited for its predecessor to end is not part of its own start. */
    private static Instant ownStart(ServiceState service, Task task) {
        return service.tasks().stream()
                .filter(old -> !old.alive() && task.after().equals(Optional.of(old.id())))
                .map(old -> old.status().at())
                .filter(task.createdAt()::isBefore)
                .findFirst()
                .orElse(task.createdAt());
    }

    private static String elapsedSuffix(Task task, Instant start) {
        var end = task.phase() == Phase.COMPLETE
                ? Optional.of(task.status().at())
                : task.status().runningSince();
        return end.filter(then -> then.isAfter(start))
                .map(then -> " (" + Durations.brief(Duration.between(start, then)) + ")")
                .orElse("");
    }

    private static String label(Task task, List<Node> nodes) {
        String node = task.node()
                .map(id -> " " + TaskDescriptions.hostname(id, nodes))
                .orElse("");
        return switch (task.slot()) {
            case Slot.Replica(int number) -> "task " + number + node;
            case Slot.OnNode _ -> "task" + node;
        };
    }
}
