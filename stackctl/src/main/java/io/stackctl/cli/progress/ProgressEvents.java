package io.stackctl.cli.progress;

import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cli.client.state.StackStatus;
import io.stackctl.cli.output.Durations;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import java.time.Duration;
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
    private final List<ProgressEvent> found = new ArrayList<>();

    private ProgressEvents(Optional<StackStatus> before, StackStatus after, Expectation expected) {
        this.before = before;
        this.after = after;
        this.expected = expected;
    }

    /**
     * Returns the events as a pure function of two statuses.
     *
     * @param before empty for the first status, in which case only tasks that the deploy created count
     */
    public static List<ProgressEvent> between(Optional<StackStatus> before, StackStatus after, Expectation expected) {
        var events = new ProgressEvents(before, after, expected);
        after.services().stream()
                .sorted(Comparator.comparing(ServiceState::shortName))
                .forEach(events::service);
        return List.copyOf(events.found);
    }

    private void service(ServiceState service) {
        Optional<ServiceState> earlier = before.flatMap(status -> status.services().stream()
                .filter(other -> other.service().id().equals(service.service().id()))
                .findFirst());
        Map<TaskId, Task> known = new TreeMap<>();
        earlier.ifPresent(state -> state.tasks().forEach(task -> known.put(task.id(), task)));
        service.tasks().stream()
                .sorted(Comparator.comparing(Task::slot).thenComparing(Task::born))
                .forEach(task -> task(service, Optional.ofNullable(known.get(task.id())), task));
        progress(service, earlier.map(state -> state.service().progress()));
    }

    private void task(ServiceState service, Optional<Task> earlier, Task task) {
        boolean ours = earlier.isPresent()
                || before.isPresent()
                || task.born().revision().compareTo(expected.revision()) >= 0;
        if (!ours) {
            return;
        }
        String name = service.shortName();
        if (task.phase().failure() && earlier.map(Task::alive).orElse(true)) {
            found.add(ProgressEvent.failed(
                    name, "FAILED " + label(task, after.nodes()) + ": " + TaskDescriptions.failure(task), task));
        } else if (serves(task) && !earlier.map(ProgressEvents::serves).orElse(false)) {
            String from = earlier.map(was -> TaskDescriptions.state(was, service) + " -> ")
                    .orElse("");
            found.add(ProgressEvent.of(
                    name,
                    label(task, after.nodes()) + "  " + from + TaskDescriptions.well(service) + took(task)
                            + TaskDescriptions.problem(task)
                                    .map(invalid -> ", but " + invalid)
                                    .orElse("")));
        } else if (task.phase() == Phase.COMPLETE && earlier.map(Task::alive).orElse(true)) {
            found.add(ProgressEvent.of(name, label(task, after.nodes()) + "  completed" + took(task)));
        } else if (task.stopFailure().isPresent()
                && !earlier.flatMap(Task::stopFailure).equals(task.stopFailure())) {
            found.add(ProgressEvent.of(
                    name,
                    label(task, after.nodes()) + "  "
                            + TaskDescriptions.oneLine(task.stopFailure().get())));
        } else if (newlyHeldUp(earlier, task)) {
            String why = task.obstacle().map(TaskDescriptions::oneLine).orElse("");
            found.add(ProgressEvent.of(name, label(task, after.nodes()) + "  pending: " + why));
        }
    }

    /** Ignores a task that is only waiting out its restart delay, because the failure has already been reported. */
    private boolean newlyHeldUp(Optional<Task> earlier, Task task) {
        boolean delayed = task.attempts().total() > 0 && task.notBefore().isAfter(after.at());
        return task.alive()
                && task.obstacle().isPresent()
                && (!delayed || task.volumeWait().isPresent())
                && !earlier.flatMap(Task::obstacle).equals(task.obstacle());
    }

    private void progress(ServiceState service, Optional<Progress> earlier) {
        Progress now = service.service().progress();
        if (earlier.isEmpty() || earlier.get().equals(now)) {
            return;
        }
        switch (now) {
            case Progress.Rolling rolling
            when rolling.direction() == Progress.Direction.BACK ->
                found.add(rolling.why()
                        .map(why -> ProgressEvent.outcome(service.shortName(), "rolling back", why))
                        .orElseGet(() -> ProgressEvent.of(service.shortName(), "rolling back")));
            case Progress.Paused paused
            when paused.asked() ->
                found.add(ProgressEvent.of(service.shortName(), "paused: " + TaskDescriptions.oneLine(paused.why())));
            case Progress.Paused paused ->
                found.add(ProgressEvent.outcome(service.shortName(), "paused", paused.why()));
            case Progress.RolledBack back ->
                found.add(ProgressEvent.outcome(service.shortName(), "rolled back", back.why()));
            case Progress.Rolling _, Progress.Settled _ -> {}
        }
    }

    private static boolean serves(Task task) {
        return task.alive() && task.serving() instanceof Serving.In;
    }

    private static String took(Task task) {
        var end = task.phase() == Phase.COMPLETE
                ? Optional.of(task.status().at())
                : task.status().runningSince();
        return end.filter(then -> then.isAfter(task.createdAt()))
                .map(then -> " (" + Durations.brief(Duration.between(task.createdAt(), then)) + ")")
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
