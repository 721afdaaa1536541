package io.stackctl.wire;

import io.stackctl.cluster.TransitPort;
import io.stackctl.spec.PortSpec;
import io.stackctl.wire.proto.PortProtocolMessage;
import io.stackctl.wire.proto.PortSpecMessage;
import io.stackctl.wire.proto.PublishModeMessage;
import io.stackctl.wire.proto.TransitPortMessage;

/** Converts published ports to and from messages. */
public final class PortCodec {
    static final EnumTable<PortSpec.Protocol, PortProtocolMessage> PROTOCOL =
            EnumTable.of(PortSpec.Protocol.class, PortProtocolMessage.class, "PORT_PROTOCOL_");
    private static final EnumTable<PortSpec.PublishMode, PublishModeMessage> MODE =
            EnumTable.of(PortSpec.PublishMode.class, PublishModeMessage.class, "PUBLISH_MODE_");

    private PortCodec() {}

    public static PortSpecMessage toMessage(PortSpec port) {
        var message = PortSpecMessage.newBuilder()
                .setTarget(port.target())
                .setProtocol(PROTOCOL.toMessage(port.protocol()))
                .setMode(MODE.toMessage(port.mode()))
                .setProxyProtocol(port.proxyProtocol());
        port.published().ifPresent(message::setPublished);
        port.hostAddress().ifPresent(message::setHostAddress);
        port.parkTimeout().ifPresent(time -> message.setPark(Scalars.toMessage(time)));
        return message.build();
    }

    public static PortSpec fromMessage(PortSpecMessage message) throws DecodeException {
        return Decoding.decode(message, PortCodec::read);
    }

    static PortSpec read(PortSpecMessage message) throws DecodeException {
        return new PortSpec(
                message.getTarget(),
                Decoding.when(message.hasPublished(), message.getPublished()),
                PROTOCOL.fromMessage(message.getProtocol()),
                MODE.fromMessage(message.getMode()),
                Decoding.when(message.hasHostAddress(), message.getHostAddress()),
                Decoding.when(message.hasPark(), message.getPark(), Scalars::fromMessage),
                message.getProxyProtocol());
    }

    static TransitPortMessage toMessage(TransitPort port) {
        var message = TransitPortMessage.newBuilder()
                .setNumber(port.number())
                .setPublished(port.published())
                .setProtocol(PROTOCOL.toMessage(port.protocol()));
        port.hostAddress().ifPresent(message::setHostAddress);
        return message.build();
    }

    static TransitPort read(TransitPortMessage message) throws DecodeException {
        return new TransitPort(
                message.getNumber(),
                message.getPublished(),
                PROTOCOL.fromMessage(message.getProtocol()),
                Decoding.when(message.hasHostAddress(), message.getHostAddress()));
    }
}
