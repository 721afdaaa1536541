package io.stackctl.wire;

import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.Vxlan;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.wire.proto.GatewayMessage;
import io.stackctl.wire.proto.NetworkMessage;
import io.stackctl.wire.proto.NodeRangeMessage;
import io.stackctl.wire.proto.VxlanMessage;

/** Converts networks to and from messages. */
public final class NetworkCodec {
    private NetworkCodec() {}

    public static NetworkMessage toMessage(Network network) {
        var message = NetworkMessage.newBuilder()
                .setId(network.id().value())
                .setSpec(NetworkSpecCodec.toMessage(network.spec()))
                .setCreatedAt(Scalars.toMessage(network.createdAt()))
                .setRemoving(network.removing())
                .setExposed(network.exposed());
        network.stack().ifPresent(stack -> message.setStack(stack.value()));
        network.subnet().map(Scalars::toMessage).ifPresent(message::setSubnet);
        network.gateways()
                .forEach((node, gateway) -> message.addGateways(
                        GatewayMessage.newBuilder().setNode(node.value()).setAddress(gateway.bits())));
        network.lastGiven().ifPresent(address -> message.setLastGiven(address.bits()));
        network.vxlan().map(NetworkCodec::vxlan).ifPresent(message::setVxlan);
        network.ranges()
                .forEach((node, range) -> message.addRanges(
                        NodeRangeMessage.newBuilder().setNode(node.value()).setRange(Scalars.toMessage(range))));
        network.ipv6().map(Scalars::toMessage).ifPresent(message::setIpv6);
        return message.build();
    }

    public static Network fromMessage(NetworkMessage message) throws DecodeException {
        return Decoding.decode(message, NetworkCodec::read);
    }

    static Network read(NetworkMessage message) throws DecodeException {
        return new Network(
                new NetworkId(message.getId()),
                Decoding.when(message.hasStack(), message.getStack(), StackId::new),
                NetworkSpecCodec.read(message.getSpec()),
                Decoding.when(message.hasSubnet(), message.getSubnet(), Scalars::fromMessage),
                Decoding.toMap(
                        message.getGatewaysList(),
                        row -> new NodeId(row.getNode()),
                        row -> new Ipv4Address(row.getAddress())),
                Decoding.when(message.hasLastGiven(), message.getLastGiven(), Ipv4Address::new),
                Scalars.fromMessage(message.getCreatedAt()),
                message.getRemoving(),
                Decoding.when(message.hasVxlan(), message.getVxlan(), NetworkCodec::vxlan),
                Decoding.toMap(
                        message.getRangesList(),
                        row -> new NodeId(row.getNode()),
                        row -> Scalars.fromMessage(row.getRange())),
                Decoding.when(message.hasIpv6(), message.getIpv6(), Scalars::fromMessage),
                message.getExposed());
    }

    static VxlanMessage vxlan(Vxlan vxlan) {
        return VxlanMessage.newBuilder()
                .setId(vxlan.id())
                .setMtu(vxlan.mtu())
                .setEncrypted(vxlan.encrypted())
                .build();
    }

    static Vxlan vxlan(VxlanMessage message) {
        return new Vxlan(message.getId(), message.getMtu(), message.getEncrypted());
    }
}
