package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Vxlan;
import io.stackctl.spec.Ipv4Address;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The addresses of the nodes' bridges on IPv6 networks. A node that routes an IPv6 client to a task on another node
 * connects from its bridge address, so the other node must know that address to route the response. Encrypted and
 * internal networks never carry such traffic, and are omitted.
 */
final class NodeBridges {
    private NodeBridges() {}

    /** Maps each bridge address to the address of its node. */
    static SortedMap<Ipv4Address, String> of(ClusterState state, NetworkId id) {
        var bridges = new TreeMap<Ipv4Address, String>();
        state.networks()
                .get(id)
                .filter(NodeBridges::carriesForwardedIpv6)
                .ifPresent(network -> network.gateways()
                        .forEach((node, gateway) ->
                                Endpoints.address(state, node).ifPresent(address -> bridges.put(gateway, address))));
        return bridges;
    }

    private static boolean carriesForwardedIpv6(Network network) {
        return network.ipv6().isPresent()
                && !network.spec().internal()
                && network.vxlan().filter(Vxlan::encrypted).isEmpty();
    }

    /**
     * Returns the networks whose bridge addresses changed.
     *
     * @param networks the networks that changed
     * @param nodes the nodes that changed
     */
    static Collection<NetworkId> changedNetworks(
            ClusterState before, ClusterState after, Collection<NetworkId> networks, Collection<NodeId> nodes) {
        var touched = new TreeSet<>(networks);
        for (var node : nodes) {
            if (!Endpoints.address(before, node).equals(Endpoints.address(after, node))) {
                after.networks().forEach(network -> touched.add(network.id()));
            }
        }
        touched.removeIf(id -> of(before, id).equals(of(after, id)));
        return touched;
    }
}
