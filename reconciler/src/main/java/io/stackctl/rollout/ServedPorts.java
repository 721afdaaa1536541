package io.stackctl.rollout;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the TCP ports on which a service's next task is expected to listen, so that its health check can run early. */
public final class ServedPorts {
    /** A task that still fills its slot shows what the service does now. */
    private static final Comparator<Task> RELEVANCE =
            Comparator.comparing(Task::occupiesSlot).thenComparing(Task::creationOrder);

    private final List<SlotTasks> slots;
    private @Nullable List<Integer> ofService;

    /** Takes all slots of one service. */
    public ServedPorts(List<SlotTasks> slots) {
        this.slots = slots;
    }

    /** The ports that an earlier task of the slot served, or else another task of the service. Empty if they are unknown. */
    public List<Integer> before(SlotTasks slot, Task task) {
        return lastServed(slot.tasks().stream()
                        .filter(other -> other.creationOrder().compareTo(task.creationOrder()) < 0))
                .orElseGet(this::ofService);
    }

    /** Failed tasks push the last good one out of the history, so each passes on the ports that it was given. */
    private List<Integer> ofService() {
        if (ofService == null) {
            ofService = lastServed(tasks())
                    .or(() -> tasks().filter(task -> !task.predecessorPorts().isEmpty())
                            .max(Comparator.comparing(Task::creationOrder))
                            .map(Task::predecessorPorts))
                    .orElse(List.of());
        }
        return ofService;
    }

    private Stream<Task> tasks() {
        return slots.stream().flatMap(slot -> slot.tasks().stream());
    }

    /** A task that failed without passing a health check may have opened only some of its ports, so it is skipped. */
    private static Optional<List<Integer>> lastServed(Stream<Task> tasks) {
        return tasks.filter(task -> task.status().runningSince().isPresent())
                .filter(task ->
                        task.phase() != Phase.FAILED || task.status().health().passed())
                .max(RELEVANCE)
                .map(task -> task.status().ports().open());
    }
}
