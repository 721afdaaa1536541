package io.stackctl.node.volume.manager;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.plan.DataLoss;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.wire.proto.DataLossMessage;
import io.stackctl.wire.proto.VolumeQuery;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Asks the nodes whether the volumes that a plan gives up are empty, in which case nothing is lost. */
final class EmptyVolumes {
    private record Copy(NodeId node, String name) {}

    private EmptyVolumes() {}

    /**
     * Returns {@code losses} without those of empty volumes. {@code state} is the cluster state before the plan is
     * applied. A volume that no node reports counts as not empty.
     */
    static List<DataLossMessage> without(List<DataLossMessage> losses, ClusterState state, VolumeNodes nodes) {
        List<String> kept = losses.stream()
                .filter(loss -> !isDiscarded(loss))
                .map(DataLossMessage::getVolume)
                .toList();
        Set<String> empty = among(kept, state, nodes);
        return withoutEmptyDiscarded(losses, state, nodes).stream()
                .filter(loss -> isDiscarded(loss) || !empty.contains(loss.getVolume()))
                .toList();
    }

    private static boolean isDiscarded(DataLossMessage loss) {
        return loss.getKind().equals(DataLoss.Kind.DISCARDED.text());
    }

    private static List<DataLossMessage> withoutEmptyDiscarded(
            List<DataLossMessage> losses, ClusterState state, VolumeNodes nodes) {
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

    /** Returns those of the named volumes of which every copy is known to be empty. */
    static Set<String> among(List<String> names, ClusterState state, VolumeNodes nodes) {
        List<String> asked = names.stream()
                .distinct()
                .limit(VolumeLimits.MAX_VOLUMES_PER_NODE)
                .toList();
        if (asked.isEmpty()) {
            return Set.of();
        }
        var query = VolumeQuery.newBuilder().addAllNames(asked).setDiscover(true);
        var found = nodes.queryAllNodes(query.build(), VolumeLimits.DISCOVERY_TIMEOUT)
                .volumes();
        var empty = new TreeSet<String>();
        for (String name : asked) {
            LocalVolume known = state.volumes().get(name).orElseGet(() -> LocalVolume.named(name));
            var copies = new TreeMap<NodeId, Boolean>();
            found.forEach((node, volumes) ->
                    Optional.ofNullable(volumes.get(name)).ifPresent(volume -> copies.put(node, volume.getEmpty())));
            // If no location is recorded, a node that did not respond may have the data.
            boolean complete = known.nodes().isEmpty()
                    ? state.nodes().keys().allMatch(found::containsKey)
                    : copies.keySet().containsAll(known.nodes());
            if (complete && !copies.isEmpty() && !copies.containsValue(false) && !known.hasTransferOrRestore()) {
                empty.add(name);
            }
        }
        return Collections.unmodifiableSet(empty);
    }

    private static List<Copy> copies(ClusterState state, DataLossMessage loss) {
        if (!isDiscarded(loss)) {
            return List.of();
        }
        return state.services()
                .values()
                .filter(service -> service.name().equals(loss.getService()))
                .flatMap(service -> SlotTasks.all(state.tasks().of(service.id())).stream())
                .flatMap(slotTasks -> Stream.concat(slotTasks.occupants().stream(), slotTasks.finalAttempt().stream()))
                .flatMap(task -> copy(task, loss.getPath()).stream())
                .toList();
    }

    private static Optional<Copy> copy(Task task, String path) {
        return Optional.ofNullable(task.status().anonymousVolumes().get(path))
                .flatMap(name -> task.node().map(node -> new Copy(node, name)));
    }
}
