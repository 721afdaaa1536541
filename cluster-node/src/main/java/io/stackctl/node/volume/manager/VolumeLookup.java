package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.NodesNamed;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import io.stackctl.wire.proto.VolumeQuery;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the node that a volume command refers to. */
record VolumeLookup(ClusterState state, VolumeNodes nodes, String volume) {
    /** Resolves a node name or ID. Also accepts the ID of a removed node on which the volume is still recorded. */
    NodeId resolveNode(String node) throws StatusException {
        var matches = NodesNamed.of(state.nodes().values().toList(), node);
        if (matches.only().isPresent()) {
            return matches.only().get().id();
        }
        return state.volumes().get(volume).stream()
                .flatMap(known -> known.copies().keySet().stream())
                .filter(id -> id.value().equals(node))
                .findFirst()
                .orElseThrow(() -> Replies.notFound(matches.ambiguity().orElse("no such node: " + node)));
    }

    SortedSet<NodeId> currentNodes() {
        return state.volumes().get(volume).map(LocalVolume::nodes).orElseGet(TreeSet::new);
    }

    /**
     * Returns the requested node if there is one; otherwise the node with the current copy, or failing that the node
     * whose engine has the volume. Fails if several nodes qualify.
     *
     * @param flag the option that selects a node
     */
    Optional<NodeId> find(String requested, String flag) throws StatusException {
        if (!requested.isEmpty()) {
            return Optional.of(resolveNode(requested));
        }
        var candidates = currentNodes();
        // Query the nodes if no location is recorded, as is the case for the volumes of a global service.
        if (candidates.isEmpty() || (VolumeUsers.of(state).isGlobal(volume) && !isClaimed())) {
            nodes.queryAllNodes(VolumeQuery.newBuilder().addNames(volume).build())
                    .volumes()
                    .forEach((node, found) -> {
                        if (!found.isEmpty()) {
                            candidates.add(node);
                        }
                    });
        }
        if (candidates.size() > 1) {
            throw Refusals.refused("volume " + volume + " is on several nodes ("
                    + VolumeReasons.names(state, candidates) + "); select one with " + flag);
        }
        return candidates.stream().findFirst();
    }

    private boolean isClaimed() {
        return state.volumes()
                .get(volume)
                .filter(known -> !known.claims().isEmpty())
                .isPresent();
    }

    NodeId require(String requested, String flag) throws StatusException {
        return find(requested, flag).orElseThrow(() -> Replies.notFound("no such volume: " + volume));
    }
}
