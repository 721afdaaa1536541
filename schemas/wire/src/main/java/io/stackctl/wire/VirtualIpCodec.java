package io.stackctl.wire;

import io.stackctl.cluster.NetworkId;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.AddressChange;
import io.stackctl.view.Comparisons;
import io.stackctl.view.ServiceAddressDelta;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.ServiceAddressMessage;
import io.stackctl.wire.proto.ServiceAddressesMessage;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts changes to the tasks behind virtual IPs to and from messages. */
final class VirtualIpCodec {
    private static final SharedEncoder<NetworkId, SortedMap<Ipv4Address, AddressChange>, ServiceAddressesMessage>
            CHANGED = new SharedEncoder<>(VirtualIpCodec::changed);

    private VirtualIpCodec() {}

    static void add(Assignments.Builder message, ServiceAddressDelta delta, Comparisons cache) {
        var networks = new TreeSet<>(delta.changed().keySet());
        networks.addAll(delta.removed().keySet());
        for (var network : networks) {
            var services = CHANGED.encode(network, delta.changed().getOrDefault(network, Immutable.emptyMap()), cache);
            var removed = delta.removed().get(network);
            message.addServices(
                    removed == null
                            ? services
                            : services.toBuilder()
                                    .addAllRemoved(Scalars.bits(removed))
                                    .build());
        }
    }

    private static ServiceAddressesMessage changed(NetworkId network, SortedMap<Ipv4Address, AddressChange> changes) {
        var services = ServiceAddressesMessage.newBuilder().setNetworkId(network.value());
        changes.forEach((address, tasks) -> services.addServices(ServiceAddressMessage.newBuilder()
                .setAddress(address.bits())
                .addAllTasks(Scalars.bits(tasks.added()))
                .addAllGone(Scalars.bits(tasks.gone()))));
        return services.build();
    }

    static ServiceAddressDelta read(Assignments message) {
        var changed = new TreeMap<NetworkId, SortedMap<Ipv4Address, AddressChange>>();
        var removed = new TreeMap<NetworkId, SortedSet<Ipv4Address>>();
        for (var network : message.getServicesList()) {
            var id = new NetworkId(network.getNetworkId());
            for (var service : network.getServicesList()) {
                changed.computeIfAbsent(id, _ -> new TreeMap<>())
                        .put(
                                new Ipv4Address(service.getAddress()),
                                Scalars.change(service.getTasksList(), service.getGoneList()));
            }
            if (network.getRemovedCount() > 0) {
                removed.put(id, Scalars.addresses(network.getRemovedList()));
            }
        }
        return new ServiceAddressDelta(changed, removed);
    }
}
