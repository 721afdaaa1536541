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
            Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> allNames,
            Collection<ServiceId> services) {
        var found = new TreeMap<ServiceId, List<NetworkId>>();
        services.forEach(id -> found.put(id, new ArrayList<>()));
        if (!found.isEmpty()) {
            allNames.forEach((network, table) -> table.forEach(
                    (id, _) -> Optional.ofNullable(found.get(id)).ifPresent(networks -> networks.add(network))));
        }
        return found;
    }

    /**
     * Replaces the service's names.
     *
     * @param before the networks on which it has names in {@code allNames}
     * @param changedNetworks collects the networks whose names changed
     */
    static Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> with(
            ClusterState state,
            Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> allNames,
            ServiceId id,
            Optional<Service> service,
            List<NetworkId> before,
            boolean serviceChanged,
            SortedSet<NetworkId> changedNetworks) {
        var serviceNames = new TreeMap<NetworkId, SortedMap<String, List<Ipv4Address>>>();
        service.filter(found -> !found.removing()).ifPresent(found -> {
            var spec = state.spec(found);
            for (var attachment : spec.networks()) {
                NetworkIndex.named(state, attachment.network())
                        .map(Network::id)
                        .ifPresent(network -> serviceNames.put(
                                network,
                                ServiceDnsNames.of(
                                        spec, attachment, network, state.tasks().of(id))));
            }
        });
        var result = allNames;
        var detached = before.stream()
                .filter(network -> !serviceNames.containsKey(network))
                .toList();
        for (var network : detached) {
            result = result.with(network, allNames.get(network).orElseThrow().without(id));
            changedNetworks.add(network);
        }
        for (var entry : serviceNames.entrySet()) {
            var table = result.get(entry.getKey()).orElse(Table.empty());
            if (!serviceChanged && table.get(id).equals(Optional.of(entry.getValue()))) {
                continue;
            }
            result = result.with(entry.getKey(), table.with(id, entry.getValue()));
            changedNetworks.add(entry.getKey());
        }
        return result;
    }
}
