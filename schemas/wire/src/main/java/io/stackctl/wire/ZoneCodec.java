package io.stackctl.wire;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.AddressChange;
import io.stackctl.view.Comparisons;
import io.stackctl.view.DnsHost;
import io.stackctl.view.DnsZone;
import io.stackctl.view.NodeStateDelta;
import io.stackctl.view.ZoneDelta;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.NameChangeMessage;
import io.stackctl.wire.proto.NameMessage;
import io.stackctl.wire.proto.ZoneChangeMessage;
import io.stackctl.wire.proto.ZoneMessage;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts the DNS zones of networks, in full or as a delta, to and from messages. */
final class ZoneCodec {
    private static final SharedEncoder<NetworkId, DnsZone, ZoneMessage> ZONE = new SharedEncoder<>(ZoneCodec::zone);
    private static final SharedEncoder<NetworkId, ZoneDelta, ZoneChangeMessage> CHANGE =
            new SharedEncoder<>(ZoneCodec::change);

    private ZoneCodec() {}

    static void add(Assignments.Builder message, NodeStateDelta delta, Comparisons cache) {
        delta.zones().forEach((id, zone) -> message.addZones(ZONE.encode(id, zone, cache)));
        delta.names().forEach((id, change) -> message.addZoneChanges(CHANGE.encode(id, change, cache)));
    }

    static SortedMap<NetworkId, DnsZone> readFull(Assignments message) throws DecodeException {
        var zones = new TreeMap<NetworkId, DnsZone>();
        for (var zone : message.getZonesList()) {
            var names = new TreeMap<String, List<Ipv4Address>>();
            for (var name : zone.getNamesList()) {
                names.put(
                        name.getName(),
                        List.copyOf(Decoding.each(name.getAddressesList(), DesiredNodeStateCodec::address)));
            }
            var hosts = Table.<Ipv4Address, DnsHost>empty();
            for (var host : DnsHostCodec.fromMessages(zone.getHostsList()).entrySet()) {
                hosts = hosts.with(host.getKey(), host.getValue());
            }
            zones.put(new NetworkId(zone.getNetworkId()), new DnsZone(names, hosts));
        }
        return zones;
    }

    static SortedMap<NetworkId, ZoneDelta> readDelta(Assignments message) throws DecodeException {
        var zones = new TreeMap<NetworkId, ZoneDelta>();
        for (var zone : message.getZoneChangesList()) {
            var names = new TreeMap<String, AddressChange>();
            for (var name : zone.getNamesList()) {
                names.put(name.getName(), Scalars.change(name.getAddedList(), name.getGoneList()));
            }
            zones.put(
                    new NetworkId(zone.getNetworkId()),
                    new ZoneDelta(
                            names,
                            new TreeSet<>(zone.getRemovedList()),
                            DnsHostCodec.fromMessages(zone.getHostsList()),
                            Immutable.sorted(zone.getRemovedHostsList().stream()
                                    .map(Ipv4Address::new)
                                    .toList())));
        }
        return zones;
    }

    private static ZoneMessage zone(NetworkId id, DnsZone zone) {
        var message = ZoneMessage.newBuilder().setNetworkId(id.value());
        zone.hosts().forEach((address, host) -> message.addHosts(DnsHostCodec.toMessage(address, host)));
        zone.names()
                .forEach((name, addresses) -> message.addNames(NameMessage.newBuilder()
                        .setName(name)
                        .addAllAddresses(
                                addresses.stream().map(Ipv4Address::toString).toList())));
        return message.build();
    }

    private static ZoneChangeMessage change(NetworkId id, ZoneDelta delta) {
        var message = ZoneChangeMessage.newBuilder().setNetworkId(id.value()).addAllRemoved(delta.removed());
        delta.hosts().forEach((address, host) -> message.addHosts(DnsHostCodec.toMessage(address, host)));
        delta.removedHosts().forEach(address -> message.addRemovedHosts(address.bits()));
        delta.changed()
                .forEach((name, change) -> message.addNames(NameChangeMessage.newBuilder()
                        .setName(name)
                        .addAllAdded(Scalars.bits(change.added()))
                        .addAllGone(Scalars.bits(change.gone()))));
        return message.build();
    }
}
