package io.stackctl.reconcile;

import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.schedule.SlotTasks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Indexes the tasks of one service by slot. It is updated incrementally with the draft; otherwise a stage that creates
 * five thousand tasks would sort all of them again for each task.
 */
final class SlotIndex {
    private static final Comparator<Task> OLDEST_FIRST = Comparator.comparing(Task::creationOrder);

    private final TreeMap<Slot, SlotTasks> bySlot = new TreeMap<>();
    /** The cached list of all slots; cleared by every change. */
    private Optional<List<SlotTasks>> tasksBySlot = Optional.empty();

    private SlotIndex() {}

    static SlotIndex of(Table<TaskId, Task> table) {
        var index = new SlotIndex();
        SlotTasks.all(table).forEach(slotTasks -> index.bySlot.put(slotTasks.slot(), slotTasks));
        return index;
    }

    /** A snapshot of the slots, in order. It does not reflect later changes. */
    List<SlotTasks> tasksBySlot() {
        var snapshot = tasksBySlot.orElseGet(() -> List.copyOf(bySlot.values()));
        tasksBySlot = Optional.of(snapshot);
        return snapshot;
    }

    Optional<SlotTasks> place(Slot slot) {
        return Optional.ofNullable(bySlot.get(slot));
    }

    /** Adds or updates a task of the service. */
    void put(Task task) {
        var tasks = otherTasks(task);
        int position = 0;
        while (position < tasks.size() && OLDEST_FIRST.compare(tasks.get(position), task) < 0) {
            position++;
        }
        tasks.add(position, task);
        bySlot.put(task.slot(), new SlotTasks(task.slot(), List.copyOf(tasks)));
        tasksBySlot = Optional.empty();
    }

    void remove(Task task) {
        var tasks = otherTasks(task);
        if (tasks.isEmpty()) {
            bySlot.remove(task.slot());
        } else {
            bySlot.put(task.slot(), new SlotTasks(task.slot(), List.copyOf(tasks)));
        }
        tasksBySlot = Optional.empty();
    }

    private List<Task> otherTasks(Task task) {
        var tasks = new ArrayList<Task>();
        place(task.slot()).ifPresent(slotTasks -> tasks.addAll(slotTasks.tasks()));
        tasks.removeIf(other -> other.key().equals(task.key()));
        return tasks;
    }
}
