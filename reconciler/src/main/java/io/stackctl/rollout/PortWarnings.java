package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.port.TargetChange;
import io.stackctl.schedule.SlotTasks;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns of the lost ports that did not keep a replacement out of service. See {@link PortReadiness}. */
public final class PortWarnings {
    /** A task may have lost a whole range of ports. */
    private static final int MAX_WARNINGS = 4;

    private PortWarnings() {}

    /** Returns the serving tasks of a finished update that lack a port of their predecessors, or leave their owner's {@code closedTarget} closed, each with a warning. The agent's next report removes it. */
    public static List<Task> withWarnings(
            ClusterState state,
            Service service,
            Progress.Rolling rolling,
            List<SlotTasks> tasksBySlot,
            Optional<TargetChange> closedTarget) {
        if (PortReadiness.isRestoring(state, service) || (service.previous().isEmpty() && closedTarget.isEmpty())) {
            return List.of();
        }
        return tasksBySlot.stream()
                .filter(slotTasks -> slotTasks.newest().serving() instanceof Serving.InRotation
                        && slotTasks.newest().creationOrder().compareTo(rolling.startPosition()) >= 0)
                .flatMap(slotTasks -> withWarning(state, service, slotTasks, closedTarget).stream())
                .toList();
    }

    private static Optional<Task> withWarning(
            ClusterState state, Service service, SlotTasks slotTasks, Optional<TargetChange> closedTarget) {
        Task task = slotTasks.newest();
        Status status = task.status();
        ListeningPorts ports = status.ports();
        Stream<String> losses = Predecessors.of(state, slotTasks.tasks().stream(), task).stream()
                .flatMap(previous -> Stream.concat(
                        PortLoss.between(state, service, previous, ports).stream(),
                        PortLoss.onSomeNetwork(previous, task)))
                .map(PortLoss::description);
        Stream<String> target = closedTarget.stream()
                .map(change ->
                        "nothing in the shared network namespace is listening on the new target port " + change.to());
        List<TaskWarning> added = Stream.concat(target, losses)
                .distinct()
                .limit(MAX_WARNINGS)
                .map(TaskWarning::other)
                .filter(warning -> !status.warnings().contains(warning.text()))
                .toList();
        if (added.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(task.reporting(status.withTypedWarnings(
                Stream.concat(status.typedWarnings().stream(), added.stream()).toList())));
    }
}
