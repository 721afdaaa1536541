package io.stackctl.view;

import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Ipv4Address;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Maps the addresses of tasks and of {@link NodeBridges} to the nodes that host them, per network. Addresses of ended
 * tasks are omitted because they may soon be reassigned.
 */
public record Endpoints(Table<NetworkId, Table<Ipv4Address, String>> byNetwork) {
    public static final Endpoints NONE = new Endpoints(Table.empty());

    Table<Ipv4Address, String> of(NetworkId network) {
        return byNetwork.get(network).orElse(Table.empty());
    }

    Endpoints with(ClusterState state, Task task) {
        var node = task.alive() ? task.node().flatMap(id -> address(state, id)) : Optional.<String>empty();
        var next = byNetwork;
        if (node.isPresent()) {
            for (var taskAddress : task.addresses()) {
                var addresses = next.get(taskAddress.network()).orElse(Table.empty());
                next = next.with(taskAddress.network(), addresses.with(taskAddress.address(), node.get()));
            }
        }
        return new Endpoints(next);
    }

    /** Removes the task's addresses. Pass the task as it was when it was added. */
    Endpoints without(Task task) {
        var next = byNetwork;
        if (task.alive() && task.node().isPresent()) {
            for (var taskAddress : task.addresses()) {
                var remaining =
                        next.get(taskAddress.network()).orElse(Table.empty()).without(taskAddress.address());
                next = remaining.isEmpty()
                        ? next.without(taskAddress.network())
                        : next.with(taskAddress.network(), remaining);
            }
        }
        return new Endpoints(next);
    }

    Endpoints with(ClusterState state, NodeId node, List<AttachedContainer> attached) {
        var address = address(state, node);
        var next = byNetwork;
        for (var container : address.isPresent() ? attached : List.<AttachedContainer>of()) {
            var addresses = next.get(container.network()).orElse(Table.empty());
            next = next.with(container.network(), addresses.with(container.address(), address.get()));
        }
        return new Endpoints(next);
    }

    Endpoints without(List<AttachedContainer> attached) {
        var next = byNetwork;
        for (var container : attached) {
            var remaining = next.get(container.network()).orElse(Table.empty()).without(container.address());
            next = remaining.isEmpty() ? next.without(container.network()) : next.with(container.network(), remaining);
        }
        return new Endpoints(next);
    }

    /** {@code bridges} comes from {@link NodeBridges}. */
    Endpoints with(NetworkId network, SortedMap<Ipv4Address, String> bridges) {
        var addresses = byNetwork.get(network).orElse(Table.empty());
        for (var bridge : bridges.entrySet()) {
            addresses = addresses.with(bridge.getKey(), bridge.getValue());
        }
        return addresses.isEmpty() ? this : new Endpoints(byNetwork.with(network, addresses));
    }

    Endpoints without(NetworkId network, SortedMap<Ipv4Address, String> bridges) {
        var remaining = byNetwork.get(network).orElse(Table.empty());
        for (var bridge : bridges.keySet()) {
            remaining = remaining.without(bridge);
        }
        return new Endpoints(remaining.isEmpty() ? byNetwork.without(network) : byNetwork.with(network, remaining));
    }

    /** The address at which the node receives overlay traffic, or empty if it has none. */
    public static Optional<String> address(ClusterState state, NodeId node) {
        return state.nodes()
                .get(node)
                .flatMap(found -> found.description()
                        .dataPath()
                        .map(path ->
                                path.address().isEmpty() ? host(found.status().address()) : path.address())
                        .filter(address -> Ipv4Address.parse(address).isPresent()));
    }

    private static String host(String address) {
        int port = address.lastIndexOf(':');
        return port < 0 ? address : address.substring(0, port);
    }
}
