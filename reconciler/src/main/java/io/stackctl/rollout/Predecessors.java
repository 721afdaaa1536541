package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the tasks with whose ports a replacement is compared. */
final class Predecessors {
    private Predecessors() {}

    /** A restart has no predecessor, because nothing would end its wait, unless an older task still fills the slot. */
    static Optional<Task> of(ClusterState state, Stream<Task> tasks, Task task) {
        return tasks.filter(other -> other.slot().equals(task.slot())
                        && other.creationOrder().compareTo(task.creationOrder()) < 0
                        && other.status().runningSince().isPresent())
                .max(Comparator.comparing(Task::occupiesSlot).thenComparing(Task::creationOrder))
                .filter(other ->
                        other.occupiesSlot() || !state.spec(task.spec()).keepsTasksOf(state.spec(other.spec())));
    }

    /** The tasks that stand in for the predecessor in a slot that an edit has added, or whose replacement has crashed. */
    static Stream<Task> servingPeers(ClusterState state, Service service) {
        boolean edited = service.progress() instanceof Progress.Rolling rolling
                && (service.previous().isPresent() || rolling.direction() == Progress.Direction.BACK);
        boolean unfinished = edited || service.progress() instanceof Progress.Paused;
        return unfinished
                ? state.tasks().of(service.id()).values().filter(task -> task.serving() instanceof Serving.InRotation)
                : Stream.empty();
    }
}
