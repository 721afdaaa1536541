package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The nodes of the routing mesh. The desired states of all nodes share one instance.
 *
 * @param hostAddresses maps each node's transit address, its address on the routing mesh network, to the host address
 *     that its packets are sent to
 * @param down the lost nodes
 * @param keys the WireGuard public keys of the nodes that support encryption
 * @param ipv6 the nodes whose containers support IPv6
 */
public record TransitNodes(
        SortedMap<Ipv4Address, String> hostAddresses,
        SortedSet<Ipv4Address> down,
        SortedMap<Ipv4Address, String> keys,
        SortedSet<Ipv4Address> ipv6) {

    public TransitNodes(SortedMap<Ipv4Address, String> nodeAddresses, SortedSet<Ipv4Address> down) {
        this(nodeAddresses, down, Immutable.emptyMap(), Collections.emptySortedSet());
    }

    public TransitNodes {
        keys = Immutable.sorted((Map<Ipv4Address, String>) keys);
        hostAddresses = Immutable.sorted((Map<Ipv4Address, String>) hostAddresses);
        down = Immutable.sorted((Collection<Ipv4Address>) down);
        ipv6 = Immutable.sorted((Collection<Ipv4Address>) ipv6);
    }

    static TransitNodes of(ClusterState state) {
        var nodeAddresses = new TreeMap<Ipv4Address, String>();
        var down = new TreeSet<Ipv4Address>();
        var keys = new TreeMap<Ipv4Address, String>();
        var ipv6 = new TreeSet<Ipv4Address>();
        for (var node : state.nodes()) {
            node.transit().ifPresent(transitAddress -> {
                Endpoints.address(state, node.id()).ifPresent(address -> nodeAddresses.put(transitAddress, address));
                if (isDown(state, node.id())) {
                    down.add(transitAddress);
                }
                var key = key(state, node.id());
                if (!key.isEmpty()) {
                    keys.put(transitAddress, key);
                }
                if (node.hasIpv6()) {
                    ipv6.add(transitAddress);
                }
            });
        }
        return new TransitNodes(nodeAddresses, down, keys, ipv6);
    }

    /** The node's WireGuard public key, or an empty string if it has none. */
    static String key(ClusterState state, NodeId node) {
        return state.nodes()
                .get(node)
                .flatMap(found -> found.description().dataPath())
                .map(DataPath::wireguardKey)
                .orElse("");
    }

    static boolean hasIpv6(ClusterState state, NodeId node) {
        return state.nodes().get(node).filter(Node::hasIpv6).isPresent();
    }

    static boolean isDown(ClusterState state, NodeId node) {
        return state.nodes()
                .get(node)
                .filter(found -> found.status().state() == Node.State.DOWN)
                .isPresent();
    }
}
