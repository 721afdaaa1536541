package io.stackctl.wire;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.Comparisons;
import io.stackctl.view.Transit;
import io.stackctl.view.TransitNodes;
import io.stackctl.wire.proto.TransitMessage;
import io.stackctl.wire.proto.TransitNodeMessage;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Converts the nodes of the routing mesh to and from messages, in full or as changes. */
final class TransitCodec {
    private static final TransitNodes NO_NODES = new TransitNodes(Immutable.emptyMap(), new TreeSet<>());
    private static final BiFunction<TransitNodes, TransitNodes, TransitMessage> CHANGES = TransitCodec::changes;

    private TransitCodec() {}

    /**
     * Lists only the nodes that differ from {@code known}. Otherwise one joining node would cause the full node list to
     * be sent to every node.
     */
    static TransitMessage toMessage(Transit transit, Optional<Transit> known, Comparisons comparisons) {
        var nodes = comparisons.between(known.map(Transit::all).orElse(NO_NODES), transit.all(), CHANGES);
        var message = nodes.toBuilder()
                .setPartial(known.isPresent())
                .setOwn(transit.own().bits())
                .setPort(transit.port())
                .setWireguardPort(transit.wireguardPort());
        if (transit.prefix() != Transit.USUAL_PREFIX) {
            message.setPrefix(transit.prefix());
        }
        return message.build();
    }

    private static TransitMessage changes(TransitNodes before, TransitNodes after) {
        var message = TransitMessage.newBuilder();
        for (var address : after.hostAddresses().keySet()) {
            var node = node(after, address);
            if (!before.hostAddresses().containsKey(address) || !node.equals(node(before, address))) {
                message.addNodes(node);
            }
        }
        before.hostAddresses().keySet().stream()
                .filter(address -> !after.hostAddresses().containsKey(address))
                .forEach(address -> message.addRemoved(address.bits()));
        after.down().forEach(node -> message.addDown(node.bits()));
        return message.build();
    }

    private static TransitNodeMessage node(TransitNodes nodes, Ipv4Address address) {
        return TransitNodeMessage.newBuilder()
                .setAddress(address.bits())
                .setNode(nodes.hostAddresses().getOrDefault(address, ""))
                .setWireguardKey(nodes.keys().getOrDefault(address, ""))
                .setIpv6(nodes.ipv6().contains(address))
                .build();
    }

    static Transit fromMessage(TransitMessage message, Optional<Transit> known) throws DecodeException {
        var base = message.getPartial()
                ? known.orElseThrow(() ->
                                new DecodeException("received changes to the routing mesh before its list of nodes"))
                        .all()
                : NO_NODES;
        var nodes = new TreeMap<>(base.hostAddresses());
        var keys = new TreeMap<>(base.keys());
        var ipv6 = new TreeSet<>(base.ipv6());
        Stream.concat(
                        message.getRemovedList().stream(),
                        message.getNodesList().stream().map(TransitNodeMessage::getAddress))
                .map(Ipv4Address::new)
                .forEach(outdated -> {
                    nodes.remove(outdated);
                    keys.remove(outdated);
                    ipv6.remove(outdated);
                });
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
}
