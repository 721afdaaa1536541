package io.stackctl.schedule;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import java.util.List;
import java.util.Optional;

/**
 * The unscheduled tasks of one service and spec version.
 *
 * @param tasks the tasks in scheduling order
 */
public record Group(SpecKey key, Demand demand, List<Wanted> tasks) {
    /** A task to schedule. {@code bound} is the only node that it can run on, for global services. */
    public record Wanted(TaskKey task, Optional<NodeId> bound) {
        public static Wanted of(Task task) {
            return new Wanted(
                    task.key(),
                    switch (task.slot()) {
                        case Slot.Replica _ -> Optional.empty();
                        case Slot.OnNode(var node) -> Optional.of(node);
                    });
        }
    }

    public Group {
        tasks = List.copyOf(tasks);
    }

    /** Creates a group from tasks that all have the given spec. */
    public static Group of(SpecKey key, Demand demand, List<Task> tasks) {
        return new Group(key, demand, tasks.stream().map(Wanted::of).toList());
    }
}
