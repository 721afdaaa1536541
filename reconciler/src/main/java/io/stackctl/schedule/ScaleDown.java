package io.stackctl.schedule;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Chooses which slots to keep when scaling down, in Docker's order. Slots are removed first from the nodes with the
 * most slots, non-running before running, and high numbers before low.
 */
public final class ScaleDown {
    private record Ranked(SlotTasks slotTasks, int nthOnNode) {}

    private ScaleDown() {}

    /** Sorts the slots so that those to keep come first. */
    public static List<SlotTasks> keepFirst(List<SlotTasks> tasksBySlot) {
        var runningFirst = new ArrayList<>(tasksBySlot);
        runningFirst.sort(Comparator.<SlotTasks, Boolean>comparing(slotTasks -> !hasRunningTask(slotTasks))
                .thenComparing(SlotTasks::slot));
        var onNode = new TreeMap<NodeId, Integer>();
        var ranked = new ArrayList<Ranked>();
        for (var slotTasks : runningFirst) {
            int nth = node(slotTasks)
                    .map(node -> onNode.merge(node, 1, Integer::sum))
                    .orElse(Integer.MAX_VALUE);
            ranked.add(new Ranked(slotTasks, nth));
        }
        ranked.sort(Comparator.comparingInt(Ranked::nthOnNode));
        return ranked.stream().map(Ranked::slotTasks).toList();
    }

    /** For a rollback, in which balancing the nodes could keep an added task that is about to fail. */
    static List<SlotTasks> longestRunningFirst(List<SlotTasks> tasksBySlot) {
        return tasksBySlot.stream()
                .sorted(Comparator.<SlotTasks, Boolean>comparing(slotTasks -> !hasRunningTask(slotTasks))
                        .thenComparing(slotTasks -> runningTask(slotTasks)
                                .orElse(slotTasks.newest())
                                .creationOrder()))
                .toList();
    }

    /** Moves the slots that got a task since the service's last change to the front, and otherwise keeps the order. */
    static List<SlotTasks> replacedFirst(Service service, List<SlotTasks> tasksBySlot) {
        return tasksBySlot.stream()
                .sorted(Comparator.comparing(slotTasks -> !isReplaced(service, slotTasks)))
                .toList();
    }

    private static boolean isReplaced(Service service, SlotTasks slotTasks) {
        Task newest = slotTasks.newest();
        return newest.version().equals(service.version()) && !newest.createdAt().isBefore(service.updatedAt());
    }

    private static boolean hasRunningTask(SlotTasks slotTasks) {
        return runningTask(slotTasks).isPresent();
    }

    private static Optional<Task> runningTask(SlotTasks slotTasks) {
        return slotTasks.tasks().stream()
                .filter(task -> task.occupiesSlot() && task.phase() == Phase.RUNNING)
                .findFirst();
    }

    /**
     * The node on which the slot runs, even if an update has added a second task, or else the node that its only task
     * is assigned to.
     */
    private static Optional<NodeId> node(SlotTasks slotTasks) {
        var staying = slotTasks.occupants();
        var current = runningTask(slotTasks)
                .or(() -> staying.size() == 1 ? Optional.of(staying.getFirst()) : Optional.empty());
        return current.flatMap(Task::node);
    }
}
