package io.stackctl.report;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.SlotWait;
import io.stackctl.schedule.SlotTasks;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Says what is known about a task that a rollout gave up on, although the task itself has not failed. */
final class UnreadyTasks {
    private UnreadyTasks() {}

    /** {@code slotTasks} is empty, or such as {@code " on m1"}. */
    static String event(
            Task task,
            ServiceState service,
            String slotTasks,
            List<Node> nodes,
            Instant now,
            Optional<String> recorded) {
        if (task.attempts().early() > 0) {
            return (task.alive() ? "keeps failing" : "kept failing") + slotTasks;
        }
        Optional<String> reason =
                recorded.or(() -> reason(task, service, nodes, now)).map(TaskDescriptions::oneLine);
        if (hasMissedDeadline(task, service, now)) {
            return "was not serving within x-progress-deadline" + slotTasks
                    + reason.map(": "::concat).orElse("");
        }
        return "was not serving" + slotTasks + reason.map(": "::concat).orElse("; " + StoredCauses.UNKNOWN);
    }

    /** After a rollback, the deadline that applied is that of the previous spec. */
    private static boolean hasMissedDeadline(Task task, ServiceState service, Instant now) {
        var spec = task.spec().equals(service.service().spec())
                ? service.spec()
                : service.previousSpec().orElse(service.spec());
        Instant end = task.alive() ? now : task.status().at();
        return !end.isBefore(task.createdAt().plus(spec.timings().progressDeadline()));
    }

    private static Optional<String> reason(Task task, ServiceState service, List<Node> nodes, Instant now) {
        List<Task> inSlot = service.tasks().stream()
                .filter(other -> other.slot().equals(task.slot()))
                .toList();
        return task.status()
                .error()
                .or(() -> SlotTasks.all(inSlot).stream()
                        .flatMap(slot -> SlotWait.of(slot, task).reversed().stream())
                        .flatMap(wait -> describe(wait, task, nodes).stream())
                        .findFirst())
                .or(() -> TaskWaits.knownReason(task, service.tasks(), now));
    }

    private static Optional<String> describe(SlotWait wait, Task task, List<Node> nodes) {
        return switch (wait) {
            // The gate does not record which of its rules applies.
            case SlotWait.Turn _ -> Optional.empty();
            case SlotWait.OldTask(boolean stopping) ->
                stopping ? Optional.of("the task that it replaces has not stopped") : Optional.empty();
            case SlotWait.LeaseExpiry _,
                    SlotWait.LostNode _,
                    SlotWait.StorageWriter _,
                    SlotWait.Transfer _,
                    SlotWait.Restore _,
                    SlotWait.NamespaceOwner _,
                    SlotWait.Dependency _,
                    SlotWait.Obstacle _ -> Optional.of(TaskDescriptions.blockedReason(task, nodes));
        };
    }
}
