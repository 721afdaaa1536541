package io.stackctl.cli.listing;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.ServiceSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Warns about a task that runs on a different node than its predecessor, whose local volumes stayed on the old node.
 */
final class StrandedVolumes {
    private StrandedVolumes() {}

    /** {@code serviceTasks} holds the tasks of the service; {@code hostname} is empty for a removed node. */
    static Optional<String> warning(
            Task task,
            ServiceSpec spec,
            List<Task> serviceTasks,
            Set<String> pinnedVolumes,
            Function<NodeId, Optional<String>> hostname) {
        var volumes = spec.container().mounts().stream()
                .map(mount -> Mounts.of(spec, mount))
                .filter(Mount::isOnNodeDisk)
                .map(Mount::source)
                // A task with a pinned volume changes nodes only after a move, a restore, a failover or `volume
                // forget`.
                .filter(name -> !pinnedVolumes.contains(name))
                .distinct()
                .collect(Collectors.joining(", "));
        if (volumes.isEmpty() || task.node().isEmpty() || !(task.slot() instanceof Slot.Replica)) {
            return Optional.empty();
        }
        return serviceTasks.stream()
                .filter(other -> other.slot().equals(task.slot())
                        && other.creationOrder().compareTo(task.creationOrder()) < 0
                        && other.status().runningSince().isPresent())
                .max(Comparator.comparing(Task::creationOrder))
                .flatMap(Task::node)
                .filter(previousNode -> !task.node().get().equals(previousNode))
                .flatMap(hostname)
                .map(previousNode -> "previously ran on " + previousNode + "; its data in volume " + volumes
                        + " is still on that node");
    }
}
