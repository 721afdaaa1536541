package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.VolumeQuery;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * A node's copies of the volumes in a transfer. They are checked before any task is stopped; the node checks again
 * later.
 */
public record NodeCopies(ClusterState state, NodeId node, SortedMap<String, EngineVolumeMessage> found) {
    /**
     * Queries the node for its copies. Fails if a standalone container, which the cluster cannot stop, mounts one of
     * the volumes.
     *
     * @param isSource whether the node is the transfer's source; if so, the volumes' sizes are measured, and the query
     *     fails if their data was lost
     */
    public static NodeCopies query(
            ClusterState state,
            VolumeNodes nodes,
            NodeId node,
            List<String> volumes,
            boolean isSource,
            AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        var users = VolumeUsers.of(state);
        for (var name : volumes) {
            var directory = VolumeListing.hostDirectoryEntry(users, name);
            if (directory.isPresent()) {
                throw Refusals.refused("volume " + name + " is the host directory "
                        + directory.get().getMountpoint()
                        + ", which stackctl does not transfer; stop its services, copy it with a tool such as rsync, and run `stackctl volume move --use-existing "
                        + name + " " + VolumeRemedies.nodeArgument(state, node) + "`");
            }
        }
        var query = VolumeQuery.newBuilder()
                .addAllNames(volumes)
                .setContents(true)
                .setSizes(isSource)
                .setIntact(isSource)
                .build();
        var copies = new NodeCopies(state, node, nodes.list(node, query, abortCheck));
        for (var volume : copies.found.values()) {
            if (volume.getContainersCount() > 0) {
                throw Refusals.refused(
                        "volume " + volume.getName() + " is mounted by container " + volume.getContainers(0)
                                + " on node " + copies.hostname() + ", which is not a task; stop it first");
            }
        }
        return copies;
    }

    String hostname() {
        return VolumeReasons.name(state, node);
    }

    EngineVolumeMessage require(String name) throws StatusException {
        return Optional.ofNullable(found.get(name))
                .orElseThrow(() -> Refusals.refused("node " + hostname() + " has no volume " + name));
    }

    boolean isIncomplete(String name) {
        return state.volumes()
                .get(name)
                .filter(known -> known.copies().get(node) == LocalVolume.Copy.INCOMPLETE)
                .isPresent();
    }

    /** The volumes that have data. */
    Set<String> nonEmptyVolumes() {
        var names = new TreeSet<>(found.keySet());
        names.removeIf(name -> Objects.requireNonNull(found.get(name)).getEmpty());
        return names;
    }

    /** Fails if a volume has data, unless that data was left by an interrupted transfer. */
    void requireNoData(String remedy) throws StatusException {
        for (var name : nonEmptyVolumes()) {
            if (!isIncomplete(name)) {
                boolean old = state.volumes()
                        .get(name)
                        .filter(known -> known.copies().get(node) == LocalVolume.Copy.RETIRED)
                        .isPresent();
                throw Refusals.refused("volume " + name + " on node " + hostname()
                        + (old ? " is an old copy; " : " is not empty; ") + remedy);
            }
        }
    }
}
