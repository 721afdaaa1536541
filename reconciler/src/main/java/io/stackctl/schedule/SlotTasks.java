package io.stackctl.schedule;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One slot of a service with all of its tasks, including ended tasks, oldest first. Never empty. */
public record SlotTasks(Slot slot, List<Task> tasks) {
    /** Groups the tasks of one service by slot, in slot order. */
    public static List<SlotTasks> all(Iterable<Task> tasks) {
        var sorted = new ArrayList<Task>();
        tasks.forEach(sorted::add);
        sorted.sort(SlotTasks::bySlotAndAge);
        var tasksBySlot = new ArrayList<SlotTasks>();
        for (int from = 0; from < sorted.size(); ) {
            var slot = sorted.get(from).slot();
            int to = from + 1;
            while (to < sorted.size() && sorted.get(to).slot().equals(slot)) {
                to++;
            }
            tasksBySlot.add(new SlotTasks(slot, List.copyOf(sorted.subList(from, to))));
            from = to;
        }
        return tasksBySlot;
    }

    private static int bySlotAndAge(Task one, Task other) {
        int bySlot = one.slot().compareTo(other.slot());
        return bySlot != 0 ? bySlot : one.creationOrder().compareTo(other.creationOrder());
    }

    public Task newest() {
        return tasks.getLast();
    }

    /** The tasks that fill the slot, oldest first: usually one, two during a replacement, or none. */
    public List<Task> occupants() {
        // Fast path: most slots hold a single task.
        if (tasks.size() == 1) {
            return tasks.getFirst().occupiesSlot() ? tasks : List.of();
        }
        var occupants = new ArrayList<Task>(2);
        for (var task : tasks) {
            if (task.occupiesSlot()) {
                occupants.add(task);
            }
        }
        return List.copyOf(occupants);
    }

    public boolean isOccupied() {
        for (var task : tasks) {
            if (task.occupiesSlot()) {
                return true;
            }
        }
        return false;
    }

    /**
     * The task that left the slot empty because it ended or had to leave its node, and its restart policy allows no
     * further attempt. The slot still counts as filled, and only a new spec gives it a new task.
     */
    public Optional<Task> finalAttempt() {
        if (isOccupied()) {
            return Optional.empty();
        }
        for (int i = tasks.size() - 1; i >= 0; i--) {
            var task = tasks.get(i);
            if (task.desired() == Desired.SHUTDOWN || isStoppingToward(task, Desired.SHUTDOWN)) {
                return Optional.of(task);
            }
            if (task.desired() == Desired.REMOVE || task.isTerminating()) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    private static boolean isStoppingToward(Task task, Desired end) {
        return switch (task.serving()) {
            case Serving.Leaving(var _, var _, var target) -> target == end;
            case Serving.Draining(var _, var target) -> target == end;
            case Serving.Pending _, Serving.InRotation _, Serving.OutOfRotation _ -> false;
        };
    }

    /** Whether the slot counts toward the service. Other slots only hold tasks that are being removed. */
    public boolean inUse() {
        return isOccupied() || finalAttempt().isPresent();
    }

    /**
     * Whether the slot counts toward the service, but has had no live task since {@code when}, and will not get one
     * automatically.
     */
    public boolean endedBy(Instant when) {
        return inUse()
                && occupants().stream().noneMatch(Task::alive)
                && !newest().status().at().isAfter(when);
    }
}
