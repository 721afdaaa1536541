package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the writable copies of an upload that a new volume replaces. Only the node of a copy can carry its writes over. */
final class UploadCopies {
    private UploadCopies() {}

    /** The node of a task that has a copy where one of the specs mounts a volume: a running task if any, and else the newest. */
    static Optional<NodeId> node(ClusterState state, VolumeIndex index, Stream<ServiceSpec> specs) {
        return specs.flatMap(spec -> tasks(state, index, spec))
                .max(Comparator.comparing(Task::alive).thenComparing(Task::createdAt))
                .flatMap(Task::node);
    }

    private static Stream<Task> tasks(ClusterState state, VolumeIndex index, ServiceSpec spec) {
        var targets = ArchiveConfigs.projectVolumes(spec.container()).stream()
                .map(MountSpec::target)
                .toList();
        return index.service(RunOnce.source(spec).orElse(spec.name())).stream()
                .filter(_ -> !targets.isEmpty())
                .flatMap(service -> state.tasks().of(service.id()).values())
                .filter(task -> task.node().isPresent())
                .filter(task -> targets.stream()
                        .anyMatch(target -> ArchiveConfigs.hasWritableCopy(
                                state.spec(task.spec()).container(), target)));
    }
}
