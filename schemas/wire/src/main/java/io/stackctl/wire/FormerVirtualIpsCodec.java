package io.stackctl.wire;

import io.stackctl.cluster.FormerVirtualIps;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NewService;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.proto.PutSpecMessage;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Converts former virtual IPs to and from their encoding since 1.5.0: the fixed addresses of a spec whose version no
 * deploy reaches. The rest of that spec is ignored.
 */
final class FormerVirtualIpsCodec {
    private static final SpecVersion VERSION = new SpecVersion(Long.MAX_VALUE);

    /** It is encoded like any other spec, so it must be valid and refer to nothing. */
    private static final ServiceSpec CARRIER = NewService.of("former-virtual-ips", "scratch");

    private FormerVirtualIpsCodec() {}

    static SpecKey key(ServiceId service) {
        return new SpecKey(service, VERSION);
    }

    static boolean isKey(SpecKey key) {
        return key.version().equals(VERSION);
    }

    static PutSpecMessage toMessage(FormerVirtualIps former) {
        List<NetworkAttachment> attachments = former.byNetwork().entrySet().stream()
                .map(entry -> new NetworkAttachment(
                        entry.getKey(), List.of(), Immutable.emptyMap(), Optional.of(entry.getValue())))
                .toList();
        return PutSpecMessage.newBuilder()
                .setKey(KeyCodec.toMessage(key(former.service())))
                .setSpec(SpecCodec.toMessage(CARRIER.withNetworks(attachments)))
                .build();
    }

    static FormerVirtualIps read(ServiceId service, ServiceSpec carrier) {
        var byNetwork = new TreeMap<String, Ipv4Address>();
        for (NetworkAttachment attachment : carrier.networks()) {
            attachment.address().ifPresent(address -> byNetwork.putIfAbsent(attachment.network(), address));
        }
        return new FormerVirtualIps(service, byNetwork);
    }
}
