package io.stackctl.node.volume.manager;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.plan.DataLoss;
import io.stackctl.schedule.Place;
import io.stackctl.wire.proto.DataLossMessage;
import io.stackctl.wire.proto.VolumeQuery;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Filters a plan's data loss warnings: omits the discarded anonymous volumes that their nodes report as empty. */
final class EmptyVolumes {
    private record Copy(NodeId node, String name) {}

    private EmptyVolumes() {}

    /**
     * Returns {@code losses} without those of empty volumes. {@code state} is the cluster state before the plan is
     * applied. A volume that no node reports counts as not empty.
     */
    static List<DataLossMessage> without(List<DataLossMessage> losses, ClusterState state, VolumeNodes nodes) {
        var names = losses.stream()
                .flatMap(loss -> copies(state, loss).stream())
                .map(Copy::name)
                .distinct()
                .limit(VolumeLimits.MAX_VOLUMES_PER_NODE)
                .toList();
        if (names.isEmpty()) {
            return losses;
        }
        var query = VolumeQuery.newBuilder().addAllNames(names).setDiscover(true);
        var found = nodes.queryAllNodes(query.build(), VolumeLimits.DISCOVERY_TIMEOUT)
                .volumes();
        return losses.stream()
                .filter(loss -> {
                    var copies = copies(state, loss);
                    return copies.isEmpty()
                            || !copies.stream()
                                    .allMatch(copy -> Optional.ofNullable(found.get(copy.node()))
                                            .map(volumes -> volumes.get(copy.name()))
                                            .filter(volume -> volume.getEmpty())
                                            .isPresent());
                })
                .toList();
    }

    private static List<Copy> copies(ClusterState state, DataLossMessage loss) {
        if (!loss.getKind().equals(DataLoss.Kind.DISCARDED.text())) {
            return List.of();
        }
        return state.services()
                .values()
                .filter(service -> service.name().equals(loss.getService()))
                .flatMap(service -> Place.all(state.tasks().of(service.id())).stream())
                .flatMap(place -> Stream.concat(place.occupants().stream(), place.finalAttempt().stream()))
                .flatMap(task -> copy(task, loss.getPath()).stream())
                .toList();
    }

    private static Optional<Copy> copy(Task task, String path) {
        return Optional.ofNullable(task.status().anonymousVolumes().get(path))
                .flatMap(name -> task.node().map(node -> new Copy(node, name)));
    }
}
