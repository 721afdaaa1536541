package io.stackctl.wire;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.ServiceId;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.DnsHost;
import io.stackctl.wire.proto.DnsHostMessage;
import io.stackctl.wire.proto.DnsHostStateMessage;
import java.util.List;
import java.util.SortedMap;

/** Converts the containers of a DNS zone to and from messages. */
final class DnsHostCodec {
    private DnsHostCodec() {}

    /** Texts are set as bytes, or they would be encoded again for each node that is sent the message. */
    static DnsHostMessage toMessage(Ipv4Address address, DnsHost host) {
        var message = DnsHostMessage.newBuilder()
                .setAddress(address.bits())
                .setNameBytes(ByteString.copyFromUtf8(host.name()))
                .addAllAliases(host.aliases())
                .setState(
                        switch (host.state()) {
                            case SERVING -> DnsHostStateMessage.DNS_HOST_STATE_SERVING;
                            case STARTING -> DnsHostStateMessage.DNS_HOST_STATE_STARTING;
                            case ASSIGNED -> DnsHostStateMessage.DNS_HOST_STATE_ASSIGNED;
                            case STOPPING -> DnsHostStateMessage.DNS_HOST_STATE_STOPPING;
                        });
        host.service().map(ServiceId::value).map(ByteString::copyFromUtf8).ifPresent(message::setServiceIdBytes);
        host.stack().map(ByteString::copyFromUtf8).ifPresent(message::setStackBytes);
        host.virtualIp().map(Ipv4Address::bits).ifPresent(message::setVirtualIp);
        return message.build();
    }

    static SortedMap<Ipv4Address, DnsHost> fromMessages(List<DnsHostMessage> messages) throws DecodeException {
        return Decoding.toMap(messages, message -> new Ipv4Address(message.getAddress()), DnsHostCodec::host);
    }

    private static DnsHost host(DnsHostMessage message) throws DecodeException {
        var state = switch (message.getState()) {
            case DNS_HOST_STATE_SERVING -> DnsHost.State.SERVING;
            case DNS_HOST_STATE_STARTING -> DnsHost.State.STARTING;
            case DNS_HOST_STATE_ASSIGNED -> DnsHost.State.ASSIGNED;
            case DNS_HOST_STATE_STOPPING -> DnsHost.State.STOPPING;
            case DNS_HOST_STATE_UNSPECIFIED, UNRECOGNIZED ->
                throw DecodeException.fromNewerVersion("a container in an unknown state");
        };
        return new DnsHost(
                message.getName(),
                message.getAliasesList(),
                Decoding.when(message.hasServiceId(), message.getServiceId()).map(ServiceId::new),
                Decoding.when(message.hasStack(), message.getStack()),
                state,
                Decoding.when(message.hasVirtualIp(), message.getVirtualIp()).map(Ipv4Address::new));
    }
}
