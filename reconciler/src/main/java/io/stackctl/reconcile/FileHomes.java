package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.volume.VolumeMount;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the node that has a task's copy of a {@linkplain ArchiveConfigs#isFilePerNode file on each node}. */
final class FileHomes {
    /** After this many failures in a row, the node may be their cause. */
    private static final int MAX_FAILURES = 5;

    private FileHomes() {}

    /** The node that the task prefers; empty if it may as well run on any. It never waits for that node. */
    static Optional<NodeId> of(ClusterState state, Service service, SlotTasks slotTasks, Task task) {
        ServiceSpec spec = state.spec(service);
        List<String> files = files(spec);
        if (files.isEmpty() || spec.mode().onEachNode() || task.attempts().consecutive() >= MAX_FAILURES) {
            return Optional.empty();
        }
        List<Task> earlier = slotTasks.tasks().reversed().stream()
                .filter(other -> !other.equals(task) && other.node().isPresent())
                .toList();
        if (earlier.isEmpty()) {
            return (hasReplicas(spec) ? Optional.<NodeId>empty() : nodeOfOtherUser(state, service, files))
                    .or(() -> nodeWithUnusedCopy(state, service, files));
        }
        Task last = earlier.stream()
                .filter(other -> other.status().runningSince().isPresent())
                .findFirst()
                .orElse(earlier.getFirst());
        // A rejection of another version, as for a mistyped image, says nothing about the node.
        Task newest = earlier.getFirst();
        if (last.moving()
                || (newest.phase() == Phase.REJECTED && newest.version().equals(task.version()))) {
            return Optional.empty();
        }
        return VolumeMount.isOneOff(spec) && !hasReplicas(spec)
                ? nodeOfOtherUser(state, service, files).or(last::node)
                : last.node();
    }

    private static List<String> files(ServiceSpec spec) {
        return spec.container().mounts().stream()
                .filter(ArchiveConfigs::isFilePerNode)
                .flatMap(mount -> ((MountSpec.Volume) mount).name().stream())
                .toList();
    }

    /** Replicas spread over the nodes, and share the file only where they meet. */
    private static boolean hasReplicas(ServiceSpec spec) {
        return (spec.mode() instanceof Mode.Replicated(int replicas) && replicas > 1)
                || (spec.mode() instanceof Mode.ReplicatedJob job && job.concurrent() > 1);
    }

    /** An ended task counts if none runs, because a job may have written the file for the services that follow it. */
    private static Optional<NodeId> nodeOfOtherUser(ClusterState state, Service service, List<String> files) {
        return state.services()
                .values()
                .filter(other -> !other.id().equals(service.id())
                        && state.specs()
                                .get(other.spec())
                                .filter(spec -> !Collections.disjoint(files(spec), files))
                                .isPresent())
                .flatMap(other -> state.tasks().of(other.id()).values())
                .filter(task -> task.node().isPresent())
                .max(Comparator.comparing((Task task) -> task.alive() && task.shouldRun())
                        .thenComparing(Task::creationOrder))
                .flatMap(Task::node);
    }

    /** After {@code stop} or {@code rm}, no task is left to tell. */
    private static Optional<NodeId> nodeWithUnusedCopy(ClusterState state, Service service, List<String> files) {
        Set<NodeId> used = state.tasks()
                .of(service.id())
                .values()
                .filter(Task::occupiesSlot)
                .flatMap(task -> task.node().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        return state.nodes()
                .values()
                .filter(node -> node.takesNewTasks()
                        && !used.contains(node.id())
                        && !Collections.disjoint(node.description().unrecordedVolumes(), files))
                .map(Node::id)
                .findFirst();
    }
}
