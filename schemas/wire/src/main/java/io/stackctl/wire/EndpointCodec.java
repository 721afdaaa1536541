package io.stackctl.wire;

import io.stackctl.cluster.NetworkId;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.Comparisons;
import io.stackctl.view.NodeStateDelta;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.EndpointsMessage;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Converts the mapping from task addresses to nodes. Addresses are grouped by node, because thousands of them share a
 * few nodes.
 */
final class EndpointCodec {
    private static final SharedEncoder<NetworkId, SortedMap<Ipv4Address, String>, List<EndpointsMessage>> ADDED =
            new SharedEncoder<>(EndpointCodec::added);
    private static final SharedEncoder<NetworkId, SortedSet<Ipv4Address>, EndpointsMessage> REMOVED =
            new SharedEncoder<>(EndpointCodec::removed);

    private EndpointCodec() {}

    static void add(Assignments.Builder message, NodeStateDelta delta, Comparisons cache) {
        delta.endpoints()
                .forEach((network, addresses) -> message.addAllEndpoints(ADDED.encode(network, addresses, cache)));
        delta.removedEndpoints()
                .forEach((network, addresses) -> message.addEndpoints(REMOVED.encode(network, addresses, cache)));
    }

    private static List<EndpointsMessage> added(NetworkId network, SortedMap<Ipv4Address, String> addresses) {
        var byNode = new TreeMap<String, EndpointsMessage.Builder>();
        addresses.forEach((address, node) -> byNode.computeIfAbsent(
                        node, _ -> builder(network).setNode(node))
                .addAddresses(address.bits()));
        return byNode.values().stream().map(EndpointsMessage.Builder::build).toList();
    }

    private static EndpointsMessage removed(NetworkId network, SortedSet<Ipv4Address> addresses) {
        return builder(network).addAllRemoved(Scalars.bits(addresses)).build();
    }

    private static EndpointsMessage.Builder builder(NetworkId network) {
        return EndpointsMessage.newBuilder().setNetworkId(network.value());
    }

    static SortedMap<NetworkId, SortedMap<Ipv4Address, String>> readAdded(Assignments message) {
        var added = new TreeMap<NetworkId, SortedMap<Ipv4Address, String>>();
        for (var group : message.getEndpointsList()) {
            for (var address : group.getAddressesList()) {
                added.computeIfAbsent(new NetworkId(group.getNetworkId()), _ -> new TreeMap<>())
                        .put(new Ipv4Address(address), group.getNode());
            }
        }
        return added;
    }

    static SortedMap<NetworkId, SortedSet<Ipv4Address>> readRemoved(Assignments message) {
        var removed = new TreeMap<NetworkId, SortedSet<Ipv4Address>>();
        for (var group : message.getEndpointsList()) {
            for (var address : group.getRemovedList()) {
                removed.computeIfAbsent(new NetworkId(group.getNetworkId()), _ -> new TreeSet<>())
                        .add(new Ipv4Address(address));
            }
        }
        return removed;
    }
}
