package io.stackctl.wire;

import io.stackctl.cluster.NetworkId;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.PictureDelta;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.EndpointsMessage;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Converts the mapping from task addresses to nodes. Addresses are grouped by node, because thousands of them share a
 * few nodes.
 */
final class EndpointCodec {
    private EndpointCodec() {}

    static void add(Assignments.Builder message, PictureDelta delta) {
        delta.endpoints().forEach((network, addresses) -> {
            var byNode = new TreeMap<String, EndpointsMessage.Builder>();
            addresses.forEach((address, node) -> byNode.computeIfAbsent(
                            node, _ -> builder(network).setNode(node))
                    .addAddresses(address.bits()));
            byNode.values().forEach(message::addEndpoints);
        });
        delta.removedEndpoints().forEach((network, addresses) -> {
            var removed = builder(network);
            addresses.forEach(address -> removed.addRemoved(address.bits()));
            message.addEndpoints(removed);
        });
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
