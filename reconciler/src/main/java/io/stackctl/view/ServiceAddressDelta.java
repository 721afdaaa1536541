package io.stackctl.view;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * The changes to the tasks behind virtual IPs. An added or removed task is sent on its own, regardless of how many
 * tasks serve the address.
 *
 * @param changed the changes by network and virtual IP
 * @param removed the virtual IPs that are no longer in use; those of a removed network are dropped with it
 */
public record ServiceAddressDelta(
        SortedMap<NetworkId, SortedMap<Ipv4Address, AddressChange>> changed,
        SortedMap<NetworkId, SortedSet<Ipv4Address>> removed) {
    public static final ServiceAddressDelta NONE = new ServiceAddressDelta(Immutable.emptyMap(), Immutable.emptyMap());

    private static final BiFunction<
                    Table<Ipv4Address, List<Ipv4Address>>,
                    Table<Ipv4Address, List<Ipv4Address>>,
                    AddressTableDelta<AddressChange>>
            NETWORK_DIFF = ServiceAddressDelta::inNetwork;

    public ServiceAddressDelta {
        changed = Immutable.sorted((Map<NetworkId, SortedMap<Ipv4Address, AddressChange>>) changed);
        removed = Immutable.sorted((Map<NetworkId, SortedSet<Ipv4Address>>) removed);
    }

    static ServiceAddressDelta between(DesiredNodeState before, DesiredNodeState after, Comparisons comparisons) {
        var changed = new TreeMap<NetworkId, SortedMap<Ipv4Address, AddressChange>>();
        var removed = new TreeMap<NetworkId, SortedSet<Ipv4Address>>();
        TableMap.forEachReplaced(before.services(), after.services(), (network, current) -> {
            var old = before.services().getOrDefault(network, Table.empty());
            comparisons.between(old, current, NETWORK_DIFF).addTo(network, changed, removed);
        });
        return new ServiceAddressDelta(changed, removed);
    }

    private static AddressTableDelta<AddressChange> inNetwork(
            Table<Ipv4Address, List<Ipv4Address>> before, Table<Ipv4Address, List<Ipv4Address>> after) {
        return AddressTableDelta.between(
                before,
                after,
                (address, tasks) -> AddressChange.between(before.get(address).orElse(List.of()), tasks));
    }

    public boolean isEmpty() {
        return changed.isEmpty() && removed.isEmpty();
    }

    /** {@code overlays} lists the networks of the resulting state that span nodes. */
    SortedMap<NetworkId, Table<Ipv4Address, List<Ipv4Address>>> appliedTo(
            DesiredNodeState before, SortedSet<NetworkId> overlays) {
        var after = new TreeMap<NetworkId, Table<Ipv4Address, List<Ipv4Address>>>();
        for (var network : overlays) {
            var table = before.services().getOrDefault(network, Table.empty());
            for (var address : removed.getOrDefault(network, new TreeSet<>())) {
                table = table.without(address);
            }
            for (var entry : changed.getOrDefault(network, new TreeMap<>()).entrySet()) {
                var tasks = table.get(entry.getKey()).orElse(List.of());
                table = table.with(entry.getKey(), entry.getValue().appliedTo(tasks));
            }
            after.put(network, table);
        }
        return after;
    }
}
