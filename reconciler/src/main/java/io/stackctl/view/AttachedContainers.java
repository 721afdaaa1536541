package io.stackctl.view;

import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import java.util.List;
import java.util.Optional;

/** The standalone containers that are attached to cluster networks. */
final class AttachedContainers {
    private AttachedContainers() {}

    /**
     * The node's containers that are advertised to other nodes. Excludes containers on a lost node, and containers with
     * an address outside the range reserved for that node's standalone containers, because a task may be using that
     * address.
     */
    static List<AttachedContainer> of(ClusterState state, NodeId id) {
        return state.nodes()
                .get(id)
                .filter(_ -> !TransitNodes.isDown(state, id))
                .map(node -> node.description().attached().stream()
                        .filter(attached -> state.networks()
                                .get(attached.network())
                                .flatMap(network ->
                                        Optional.ofNullable(network.ranges().get(id)))
                                .filter(range -> range.contains(attached.address()))
                                .isPresent())
                        .toList())
                .orElse(List.of());
    }

    static List<AttachedContainer> on(ClusterState state, NetworkId network) {
        // Only a node that has an address range on the network can have standalone containers on it.
        return state.networks().get(network).stream()
                .flatMap(found -> found.ranges().keySet().stream())
                .flatMap(node -> of(state, node).stream())
                .filter(attached -> attached.network().equals(network))
                .toList();
    }
}
