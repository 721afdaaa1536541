package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NetworkIndex;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Updates the DNS names of one service in the table of all names, by network and service. */
final class NameTable {
    private NameTable() {}

    /** Finds the networks on which each of the services has names, in one pass for all of them. */
    static SortedMap<ServiceId, List<NetworkId>> networksOf(
            Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> all,
            Collection<ServiceId> services) {
        var found = new TreeMap<ServiceId, List<NetworkId>>();
        services.forEach(id -> found.put(id, new ArrayList<>()));
        if (!found.isEmpty()) {
            all.forEach((network, table) ->
                    table.forEach((id, _) -> Optional.ofNullable(found.get(id)).ifPresent(own -> own.add(network))));
        }
        return found;
    }

    /**
     * Replaces the service's names.
     *
     * @param before the networks on which it has names in {@code all}
     * @param named collects the networks whose names changed
     */
    static Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> with(
            ClusterState state,
            Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> all,
            ServiceId id,
            Optional<Service> service,
            List<NetworkId> before,
            boolean restated,
            SortedSet<NetworkId> named) {
        var own = new TreeMap<NetworkId, SortedMap<String, List<Ipv4Address>>>();
        service.filter(found -> !found.removing()).ifPresent(found -> {
            var spec = state.spec(found);
            for (var attachment : spec.networks()) {
                NetworkIndex.named(state, attachment.network())
                        .map(Network::id)
                        .ifPresent(network -> own.put(
                                network,
                                ServiceDnsNames.of(
                                        spec, attachment, network, state.tasks().of(id))));
            }
        });
        var result = all;
        var left = before.stream().filter(network -> !own.containsKey(network)).toList();
        for (var network : left) {
            result = result.with(network, all.get(network).orElseThrow().without(id));
            named.add(network);
        }
        for (var entry : own.entrySet()) {
            var table = result.get(entry.getKey()).orElse(Table.empty());
            if (!restated && table.get(id).equals(Optional.of(entry.getValue()))) {
                continue;
            }
            result = result.with(entry.getKey(), table.with(id, entry.getValue()));
            named.add(entry.getKey());
        }
        return result;
    }
}
