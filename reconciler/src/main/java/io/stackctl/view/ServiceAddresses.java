package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;

/**
 * The virtual IPs by network, each with the sorted addresses of its serving tasks. Tasks on nodes that other nodes
 * cannot reach are omitted.
 */
public record ServiceAddresses(Table<NetworkId, Table<Ipv4Address, List<Ipv4Address>>> byNetwork) {
    public static final ServiceAddresses NONE = new ServiceAddresses(Table.empty());

    Table<Ipv4Address, List<Ipv4Address>> of(NetworkId network) {
        return byNetwork.get(network).orElse(Table.empty());
    }

    ServiceAddresses with(ClusterState state, Service service) {
        var next = byNetwork;
        for (var virtualIp : service.addresses().entrySet()) {
            var network = virtualIp.getKey();
            next = next.with(network, of(next, network).with(virtualIp.getValue(), serving(state, service, network)));
        }
        return new ServiceAddresses(next);
    }

    /** Removes the service's virtual IPs. Pass the service as it was when it was added. */
    ServiceAddresses without(Service service) {
        var next = byNetwork;
        for (var virtualIp : service.addresses().entrySet()) {
            var remaining = of(next, virtualIp.getKey()).without(virtualIp.getValue());
            next = remaining.isEmpty() ? next.without(virtualIp.getKey()) : next.with(virtualIp.getKey(), remaining);
        }
        return new ServiceAddresses(next);
    }

    private static Table<Ipv4Address, List<Ipv4Address>> of(
            Table<NetworkId, Table<Ipv4Address, List<Ipv4Address>>> all, NetworkId network) {
        return all.get(network).orElse(Table.empty());
    }

    private static List<Ipv4Address> serving(ClusterState state, Service service, NetworkId network) {
        var reachableNodes = new LinkedHashMap<NodeId, Boolean>();
        Predicate<NodeId> reachable = node -> reachableNodes.computeIfAbsent(
                node, _ -> Endpoints.address(state, node).isPresent());
        var tasks = new ArrayList<>(ServiceDnsNames.serving(state.tasks().of(service.id())));
        tasks.removeIf(task -> task.node().filter(reachable).isEmpty());
        return ServiceDnsNames.sortedAddresses(tasks, network);
    }
}
