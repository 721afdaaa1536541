package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkAttachment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Updates the DNS names of one service in the table of all names, by network and service. */
final class NameTable {
    private NameTable() {}

    /** {@code named}: collects the networks whose names changed. */
    static Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> with(
            ClusterState state,
            Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> all,
            ServiceId id,
            Optional<Service> service,
            boolean restated,
            SortedSet<NetworkId> named) {
        var own = new TreeMap<NetworkId, SortedMap<String, List<Ipv4Address>>>();
        service.filter(found -> !found.removing()).ifPresent(found -> {
            var spec = state.spec(found);
            for (var attachment : spec.networks()) {
                networkNamed(state, attachment)
                        .ifPresent(network -> own.put(
                                network,
                                ServiceDnsNames.of(
                                        spec, attachment, network, state.tasks().of(id))));
            }
        });
        var result = all;
        var left = new ArrayList<NetworkId>();
        all.forEach((network, table) -> {
            if (table.contains(id) && !own.containsKey(network)) {
                left.add(network);
            }
        });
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

    private static Optional<NetworkId> networkNamed(ClusterState state, NetworkAttachment attachment) {
        for (var network : state.networks()) {
            if (network.name().equals(attachment.network()) && !network.removing()) {
                return Optional.of(network.id());
            }
        }
        return Optional.empty();
    }
}
