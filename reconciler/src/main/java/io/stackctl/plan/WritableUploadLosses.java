package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.volume.VolumeReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the data that is lost when a volume replaces an uploaded, writable bind mount. Each task has its own copy of
 * the upload, and the volume receives only the writes on its own node, so data is lost if the copies are on several
 * nodes or on another node.
 */
final class WritableUploadLosses {
    private WritableUploadLosses() {}

    static List<DataLoss> of(ClusterState state, List<PlannedService> planned) {
        var candidates = new ArrayList<DataLoss>();
        var nodesOfVolume = new TreeMap<String, TreeSet<NodeId>>();
        for (var service : planned) {
            for (var mount : ArchiveConfigs.projectVolumes(service.spec().container())) {
                var nodes = service.before().stream()
                        .filter(_ -> !service.spec().mode().onEachNode())
                        .flatMap(live -> state.tasks().of(live.id()).values())
                        .filter(task -> task.staying() && hasCopy(state, task, mount.target()))
                        .flatMap(task -> task.node().stream())
                        .toList();
                if (!nodes.isEmpty()) {
                    var volume = mount.name().orElseThrow();
                    var volumeNodes = nodesOfVolume.computeIfAbsent(volume, _ -> new TreeSet<>());
                    volumeNodes.addAll(nodes);
                    state.volumes().get(volume).ifPresent(located -> volumeNodes.addAll(located.nodes()));
                    var name = service.spec().name();
                    candidates.add(new DataLoss(
                            DataLoss.Kind.DISCARDED,
                            name,
                            mount.target(),
                            volume,
                            nodes.stream()
                                    .map(node -> VolumeReasons.name(state, node))
                                    .distinct()
                                    .sorted()
                                    .toList(),
                            "volume " + volume
                                    + " replaces the tasks' own copies, and receives only the writes on its node",
                            "stackctl cp " + name + ".SLOT:" + mount.target() + " DIRECTORY"));
                }
            }
        }
        candidates.removeIf(loss ->
                nodesOfVolume.getOrDefault(loss.volume(), new TreeSet<>()).size() < 2);
        return candidates;
    }

    private static boolean hasCopy(ClusterState state, Task task, String target) {
        return ArchiveConfigs.hasWritableCopy(state.spec(task.spec()).container(), target);
    }
}
