package io.stackctl.wire;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.NetworkId;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.PictureDelta;
import io.stackctl.view.Transit;
import io.stackctl.view.TransitNodes;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.EndpointsMessage;
import io.stackctl.wire.proto.TransitMessage;
import io.stackctl.wire.proto.TransitNodeMessage;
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
            addresses.forEach((address, node) ->
                    byNode.computeIfAbsent(node, _ -> of(network).setNode(node)).addAddresses(address.bits()));
            byNode.values().forEach(message::addEndpoints);
        });
        delta.removedEndpoints().forEach((network, addresses) -> {
            var removed = of(network);
            addresses.forEach(address -> removed.addRemoved(address.bits()));
            message.addEndpoints(removed);
        });
    }

    static TransitMessage toMessage(Transit transit) {
        var message = TransitMessage.newBuilder()
                .setOwn(transit.own().bits())
                .setPort(transit.port())
                .setWireguardPort(transit.wireguardPort());
        transit.nodes()
                .forEach((address, node) -> message.addNodes(TransitNodeMessage.newBuilder()
                        .setAddress(address.bits())
                        .setNode(node)
                        .setWireguardKey(transit.keys().getOrDefault(address, ""))
                        .setIpv6(transit.ipv6().contains(address))));
        if (transit.prefix() != Transit.USUAL_PREFIX) {
            message.setPrefix(transit.prefix());
        }
        transit.down().forEach(node -> message.addDown(node.bits()));
        return message.build();
    }

    static Transit transit(TransitMessage message) {
        var nodes = new TreeMap<Ipv4Address, String>();
        var keys = new TreeMap<Ipv4Address, String>();
        var ipv6 = new TreeSet<Ipv4Address>();
        for (var node : message.getNodesList()) {
            var address = new Ipv4Address(node.getAddress());
            nodes.put(address, node.getNode());
            if (!node.getWireguardKey().isEmpty()) {
                keys.put(address, node.getWireguardKey());
            }
            if (node.getIpv6()) {
                ipv6.add(address);
            }
        }
        var down = new TreeSet<Ipv4Address>();
        message.getDownList().forEach(node -> down.add(new Ipv4Address(node)));
        return new Transit(
                new Ipv4Address(message.getOwn()),
                message.getPort(),
                message.getPrefix() == 0 ? Transit.USUAL_PREFIX : message.getPrefix(),
                new TransitNodes(nodes, down, keys, ipv6),
                message.getWireguardPort() == 0 ? ClusterSettings.WIREGUARD_PORT : message.getWireguardPort());
    }

    private static EndpointsMessage.Builder of(NetworkId network) {
        return EndpointsMessage.newBuilder().setNetworkId(network.value());
    }

    static SortedMap<NetworkId, SortedMap<Ipv4Address, String>> put(Assignments message) {
        var put = new TreeMap<NetworkId, SortedMap<Ipv4Address, String>>();
        for (var group : message.getEndpointsList()) {
            for (var address : group.getAddressesList()) {
                put.computeIfAbsent(new NetworkId(group.getNetworkId()), _ -> new TreeMap<>())
                        .put(new Ipv4Address(address), group.getNode());
            }
        }
        return put;
    }

    static SortedMap<NetworkId, SortedSet<Ipv4Address>> removed(Assignments message) {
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
