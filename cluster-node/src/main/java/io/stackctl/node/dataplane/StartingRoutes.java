package io.stackctl.node.dataplane;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.node.dataplane.rules.StartingTasks;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DnsHost;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Routes the virtual IP of a service without a healthy task to its starting tasks, for local tasks of the same stack. */
final class StartingRoutes {
    private final DesiredNodeState nodeState;
    private final HostIndex hosts;

    StartingRoutes(DesiredNodeState nodeState, HostIndex hosts) {
        this.nodeState = nodeState;
        this.hosts = hosts;
    }

    /** Returns the routes by virtual IP. */
    Table<Ipv4Address, StartingTasks<Ipv4Address>> routesOn(NetworkId network) {
        var services = nodeState.services().getOrDefault(network, Table.empty());
        var reachable = nodeState.endpoints().getOrDefault(network, Table.empty());
        var starting = hosts.zone(network).starting();
        var targets = new TreeMap<Ipv4Address, List<Ipv4Address>>();
        starting.forEach((address, host) -> host.virtualIp()
                .filter(vip -> reachable.contains(address)
                        && services.get(vip).filter(List::isEmpty).isPresent())
                .ifPresent(vip ->
                        targets.computeIfAbsent(vip, _ -> new ArrayList<>()).add(address)));
        var routes = Table.<Ipv4Address, StartingTasks<Ipv4Address>>empty();
        for (var entry : targets.entrySet()) {
            var clients = sameStackClients(
                    network, starting.get(entry.getValue().getFirst()).orElseThrow());
            if (!clients.isEmpty()) {
                routes = routes.with(entry.getKey(), new StartingTasks<>(clients, entry.getValue()));
            }
        }
        return routes;
    }

    /** The same routes for the network's IPv6 subnet. */
    Table<Ipv6Address, StartingTasks<Ipv6Address>> routesOn(NetworkId network, Ipv6Addresses addresses) {
        var routes = Table.<Ipv6Address, StartingTasks<Ipv6Address>>empty();
        var subnet = addresses.subnet(network);
        if (subnet.isEmpty()) {
            return routes;
        }
        var ipv4 = routesOn(network);
        for (var vip : ipv4.keys().toList()) {
            var route = ipv4.get(vip).orElseThrow();
            var tasks = addresses.tasksWithIpv6(network, route.tasks()).stream()
                    .map(subnet.get()::deriveFrom)
                    .toList();
            if (!tasks.isEmpty()) {
                var clients =
                        route.clients().stream().map(subnet.get()::deriveFrom).toList();
                routes = routes.with(subnet.get().deriveFrom(vip), new StartingTasks<>(clients, tasks));
            }
        }
        return routes;
    }

    /**
     * Returns the addresses of local tasks in the target's service or stack. Uses the current owner of each address: a
     * task that has ended stays assigned to the node, but its address can be reused.
     */
    private List<Ipv4Address> sameStackClients(NetworkId network, DnsHost target) {
        var all = hosts.zone(network).all();
        return nodeState.tasks().values().stream()
                .flatMap(task -> task.addresses().stream())
                .map(TaskAddress::address)
                .filter(address -> all.get(address)
                        .filter(client -> client.service()
                                .filter(service -> target.isPeerOf(service, client.stack()))
                                .isPresent())
                        .isPresent())
                .distinct()
                .sorted()
                .toList();
    }
}
