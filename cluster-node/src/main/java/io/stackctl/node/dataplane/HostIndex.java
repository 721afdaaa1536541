package io.stackctl.node.dataplane;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DnsHost;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The containers of each DNS zone, indexed by name. Updated incrementally, so that a change costs the same in a large network as in a
 * small one.
 */
record HostIndex(SortedMap<NetworkId, ZoneIndex> networks) {
    static final HostIndex EMPTY = new HostIndex(Immutable.emptyMap());

    /**
     * The index of one zone.
     *
     * @param all the zone's containers, by address
     * @param starting the containers in the state {@link DnsHost.State#STARTING}
     */
    record ZoneIndex(
            Table<Ipv4Address, DnsHost> all,
            Table<String, Table<Ipv4Address, DnsHost>> byName,
            Table<Ipv4Address, DnsHost> starting) {
        private static final ZoneIndex EMPTY = new ZoneIndex(Table.empty(), Table.empty(), Table.empty());

        Table<Ipv4Address, DnsHost> named(String name) {
            return byName.get(name).orElse(Table.empty());
        }
    }

    ZoneIndex zone(NetworkId network) {
        return networks.getOrDefault(network, ZoneIndex.EMPTY);
    }

    HostIndex next(DesiredNodeState nodeState) {
        var next = new TreeMap<NetworkId, ZoneIndex>();
        nodeState.zones().forEach((network, zone) -> next.put(network, new Update(zone(network)).apply(zone.hosts())));
        return new HostIndex(next);
    }

    private static final class Update {
        private final Table<Ipv4Address, DnsHost> before;
        private Table<String, Table<Ipv4Address, DnsHost>> byName;
        private Table<Ipv4Address, DnsHost> starting;

        Update(ZoneIndex index) {
            this.before = index.all();
            this.byName = index.byName();
            this.starting = index.starting();
        }

        ZoneIndex apply(Table<Ipv4Address, DnsHost> after) {
            before.forEachChange(after, this::put, this::remove);
            return new ZoneIndex(after, byName, starting);
        }

        private void put(Ipv4Address address, DnsHost host) {
            remove(address);
            for (var name : names(host)) {
                byName =
                        byName.with(name, byName.get(name).orElse(Table.empty()).with(address, host));
            }
            if (host.state() == DnsHost.State.STARTING) {
                starting = starting.with(address, host);
            }
        }

        private void remove(Ipv4Address address) {
            for (var name : before.get(address).map(Update::names).orElse(List.of())) {
                var others = byName.get(name).orElse(Table.empty()).without(address);
                byName = others.isEmpty() ? byName.without(name) : byName.with(name, others);
            }
            starting = starting.without(address);
        }

        private static List<String> names(DnsHost host) {
            return Stream.concat(Stream.of(host.name()), host.aliases().stream())
                    .toList();
        }
    }
}
