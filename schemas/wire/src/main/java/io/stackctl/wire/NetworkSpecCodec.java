package io.stackctl.wire;

import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.wire.proto.Ipv6PoolMessage;
import io.stackctl.wire.proto.NetworkAttachmentMessage;
import io.stackctl.wire.proto.NetworkSpecMessage;
import io.stackctl.wire.proto.PoolMessage;

/** Converts network specs and network attachments to and from messages. */
public final class NetworkSpecCodec {
    private NetworkSpecCodec() {}

    public static NetworkSpecMessage toMessage(NetworkSpec spec) {
        var message = NetworkSpecMessage.newBuilder()
                .setName(spec.name())
                .setDriver(spec.driver())
                .addAllDriverOptions(Pairs.toMessages(spec.driverOptions()))
                .setInternal(spec.internal())
                .setAttachable(spec.attachable())
                .addAllLabels(Pairs.toMessages(spec.labels()));
        spec.pools().forEach(pool -> message.addPools(toMessage(pool)));
        spec.ipv6().ifPresent(pool -> message.setIpv6(toMessage(pool)));
        return message.build();
    }

    public static NetworkSpec fromMessage(NetworkSpecMessage message) throws DecodeException {
        return Decoding.decode(message, NetworkSpecCodec::read);
    }

    static NetworkSpec read(NetworkSpecMessage message) throws DecodeException {
        return new NetworkSpec(
                message.getName(),
                message.getDriver(),
                Pairs.fromMessages(message.getDriverOptionsList()),
                message.getInternal(),
                message.getAttachable(),
                Pairs.fromMessages(message.getLabelsList()),
                Decoding.each(message.getPoolsList(), NetworkSpecCodec::read),
                Decoding.when(message.hasIpv6(), message.getIpv6(), NetworkSpecCodec::read));
    }

    private static Ipv6PoolMessage toMessage(NetworkSpec.Ipv6Pool pool) {
        var message = Ipv6PoolMessage.newBuilder();
        pool.subnet().map(Scalars::toMessage).ifPresent(message::setSubnet);
        return message.build();
    }

    private static NetworkSpec.Ipv6Pool read(Ipv6PoolMessage message) throws DecodeException {
        return new NetworkSpec.Ipv6Pool(Decoding.when(message.hasSubnet(), message.getSubnet(), Scalars::fromMessage));
    }

    private static PoolMessage toMessage(NetworkSpec.Pool pool) {
        var message = PoolMessage.newBuilder().setSubnet(Scalars.toMessage(pool.subnet()));
        pool.gateway().ifPresent(gateway -> message.setGateway(gateway.bits()));
        pool.range().ifPresent(range -> message.setRange(Scalars.toMessage(range)));
        return message.build();
    }

    private static NetworkSpec.Pool read(PoolMessage message) throws DecodeException {
        return new NetworkSpec.Pool(
                Scalars.fromMessage(message.getSubnet()),
                Decoding.when(message.hasGateway(), message.getGateway(), Ipv4Address::new),
                Decoding.when(message.hasRange(), message.getRange(), Scalars::fromMessage));
    }

    static NetworkAttachmentMessage toMessage(NetworkAttachment attachment) {
        var message = NetworkAttachmentMessage.newBuilder()
                .setNetwork(attachment.network())
                .addAllAliases(attachment.aliases())
                .addAllDriverOptions(Pairs.toMessages(attachment.driverOptions()));
        attachment.address().ifPresent(address -> message.setAddress(address.bits()));
        return message.build();
    }

    static NetworkAttachment read(NetworkAttachmentMessage message) throws DecodeException {
        return new NetworkAttachment(
                message.getNetwork(),
                message.getAliasesList(),
                Pairs.fromMessages(message.getDriverOptionsList()),
                Decoding.when(message.hasAddress(), message.getAddress(), Ipv4Address::new));
    }
}
