package io.stackctl.reconcile;

import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.schedule.Place;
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
    private static final Comparator<Task> AGE = Comparator.comparing(Task::born);

    private final TreeMap<Slot, Place> bySlot = new TreeMap<>();
    /** The cached list of all slots; cleared by every change. */
    private Optional<List<Place>> places = Optional.empty();

    private SlotIndex() {}

    static SlotIndex of(Table<TaskId, Task> table) {
        var roster = new SlotIndex();
        Place.all(table).forEach(place -> roster.bySlot.put(place.slot(), place));
        return roster;
    }

    /** A snapshot of the slots, in order. It does not reflect later changes. */
    List<Place> places() {
        var known = places.orElseGet(() -> List.copyOf(bySlot.values()));
        places = Optional.of(known);
        return known;
    }

    Optional<Place> place(Slot slot) {
        return Optional.ofNullable(bySlot.get(slot));
    }

    /** Adds or updates a task of the service. */
    void put(Task task) {
        var tasks = others(task);
        int at = 0;
        while (at < tasks.size() && AGE.compare(tasks.get(at), task) < 0) {
            at++;
        }
        tasks.add(at, task);
        bySlot.put(task.slot(), new Place(task.slot(), List.copyOf(tasks)));
        places = Optional.empty();
    }

    void remove(Task task) {
        var tasks = others(task);
        if (tasks.isEmpty()) {
            bySlot.remove(task.slot());
        } else {
            bySlot.put(task.slot(), new Place(task.slot(), List.copyOf(tasks)));
        }
        places = Optional.empty();
    }

    private List<Task> others(Task task) {
        var tasks = new ArrayList<Task>();
        place(task.slot()).ifPresent(place -> tasks.addAll(place.tasks()));
        tasks.removeIf(other -> other.key().equals(task.key()));
        return tasks;
    }
}
