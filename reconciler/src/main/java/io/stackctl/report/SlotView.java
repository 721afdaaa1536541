package io.stackctl.report;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One slot of a service and the task that determines its state.
 *
 * @param task empty if the slot never had a task
 * @param failedPredecessor the previous task, if this task replaces it because it failed
 */
public record SlotView(Slot slot, Optional<Task> task, Optional<Task> failedPredecessor, Stage stage) {
    /** The progress of a slot. */
    public enum Stage {
        /** The task is serving, or has completed successfully, possibly until its next periodic run. */
        DONE,
        IN_PROGRESS,
        /** The last task failed and will not be replaced. */
        FAILED
    }

    /**
     * Returns the service's desired slots in order. If very many slots have no task yet, only a limited number of those
     * empty slots are included.
     */
    public static List<SlotView> of(StackStatus status, ServiceState service) {
        return of(status, service, slots(status, service));
    }

    public static Slots slots(StackStatus status, ServiceState service) {
        return Slots.current(service.service(), service.spec(), SlotTasks.all(service.tasks()), status.nodes());
    }

    public static List<SlotView> of(StackStatus status, ServiceState service, Slots slots) {
        var views = new ArrayList<SlotView>();
        for (var slotTasks : slots.kept()) {
            if (ServiceVerdict.isAwaited(slotTasks, status.nodes())) {
                views.add(of(service, slotTasks, status.at()));
            }
        }
        slots.missing()
                .forEach(slot -> views.add(new SlotView(slot, Optional.empty(), Optional.empty(), Stage.IN_PROGRESS)));
        views.sort(Comparator.comparing(SlotView::slot));
        return List.copyOf(views);
    }

    private static SlotView of(ServiceState service, SlotTasks slotTasks, Instant now) {
        Task task = ServiceVerdict.currentTask(slotTasks);
        boolean restarted =
                task.alive() && task.occupiesSlot() && task.attempts().total() > 0;
        var failure = slotTasks.tasks().reversed().stream()
                .filter(other -> restarted && !other.alive())
                .findFirst()
                .filter(other -> other.phase().failure());
        Stage stage = switch (ServiceVerdict.ofTask(service.spec(), task, now)) {
            case ServiceVerdict.Up _, ServiceVerdict.Idle _ -> Stage.DONE;
            case ServiceVerdict.Blocked _ -> task.alive() ? Stage.IN_PROGRESS : Stage.FAILED;
            case ServiceVerdict.Starting _, ServiceVerdict.CrashLooping _ -> Stage.IN_PROGRESS;
        };
        return new SlotView(slotTasks.slot(), Optional.of(task), failure, stage);
    }

    /** Returns a label such as {@code task 3}, or {@code task on node-b} for a global service. */
    public String label(List<Node> nodes) {
        Optional<String> node = task.flatMap(Task::node).map(id -> TaskDescriptions.hostname(id, nodes));
        return switch (slot) {
            case Slot.Replica(int number) ->
                "task " + number + node.map(name -> " on " + name).orElse("");
            case Slot.OnNode(NodeId id) -> "task on " + TaskDescriptions.hostname(id, nodes);
        };
    }
}
