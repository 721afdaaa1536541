package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Task;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the tasks that have a writable copy of uploaded project files at a path where a new spec mounts a volume. Only
 * the node that has a copy can move the written data into the volume.
 */
final class UploadCopies {
    private UploadCopies() {}

    /**
     * The tasks that have a writable copy at a path where one of the specs mounts a volume: running tasks first, then
     * the newest.
     */
    static List<Task> tasks(ClusterState state, VolumeIndex index, Stream<ServiceSpec> specs) {
        return specs.filter(
                        spec -> !ArchiveConfigs.projectVolumes(spec.container()).isEmpty())
                .flatMap(spec -> index.service(RunOnce.source(spec).orElse(spec.name())).stream()
                        .flatMap(service -> state.tasks().of(service.id()).values())
                        .filter(task -> task.node().isPresent()
                                && ArchiveConfigs.mountsVolumeOverWritableCopy(
                                        spec.container(),
                                        state.spec(task.spec()).container())))
                .sorted(Comparator.comparing(Task::alive)
                        .thenComparing(Task::createdAt)
                        .reversed())
                .toList();
    }
}
