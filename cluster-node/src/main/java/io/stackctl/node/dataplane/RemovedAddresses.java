package io.stackctl.node.dataplane;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NetworkAssignment;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Finds the addresses that no longer respond because a task has ended or a host is down. Clients connected to them
 * would otherwise hang until their own timeouts expire.
 */
final class RemovedAddresses {
    private RemovedAddresses() {}

    /** Returns the addresses of tasks that have ended. */
    static SortedSet<Ipv4Address> between(DesiredNodeState before, DesiredNodeState after) {
        var removed = new TreeSet<Ipv4Address>();
        forEach(before, after, (_, address) -> removed.add(address));
        return Immutable.sorted(removed);
    }

    /** Returns the IPv6 addresses of tasks that have ended. */
    static SortedSet<Ipv6Address> ipv6Between(DesiredNodeState before, DesiredNodeState after) {
        var removed = new TreeSet<Ipv6Address>();
        forEach(
                before,
                after,
                (network, address) -> Optional.ofNullable(before.networks().get(network))
                        .flatMap(NetworkAssignment::ipv6)
                        .ifPresent(subnet -> removed.add(subnet.deriveFrom(address))));
        return Immutable.sorted(removed);
    }

    /**
     * Whether the address has been reassigned to another task. The last four bytes of a task's IPv6 address are its
     * IPv4 address, so this works for both.
     */
    static boolean isReassigned(DesiredNodeState before, DesiredNodeState after, InetAddress address) {
        var bytes = address.getAddress();
        var ipv4 = new Ipv4Address(ByteBuffer.wrap(bytes).getInt(bytes.length - Integer.BYTES));
        return after.endpoints().entrySet().stream().anyMatch(network -> {
            var currentNode = network.getValue().get(ipv4);
            var previous = before.endpoints().getOrDefault(network.getKey(), Table.empty());
            return currentNode.isPresent() && !currentNode.equals(previous.get(ipv4));
        });
    }

    private static void forEach(
            DesiredNodeState before, DesiredNodeState after, BiConsumer<NetworkId, Ipv4Address> removed) {
        before.endpoints().forEach((network, previous) -> {
            if (after.endpoints().containsKey(network)) {
                previous.forEachChange(
                        after.endpoints().getOrDefault(network, Table.empty()),
                        (address, _) -> {
                            // The address now belongs to another task.
                            if (previous.contains(address)) {
                                removed.accept(network, address);
                            }
                        },
                        address -> removed.accept(network, address));
            }
        });
    }

    /** Returns the IPv6 addresses of the tasks on these nodes. */
    static SortedSet<Ipv6Address> ipv6AddressesOfNodes(DesiredNodeState nodeState, Collection<Ipv4Address> hosts) {
        var nodeAddresses = nodeState.transit().orElseThrow().nodes();
        var removed = new TreeSet<Ipv6Address>();
        nodeState
                .networks()
                .forEach((id, network) -> network.ipv6()
                        .ifPresent(subnet -> nodeState
                                .endpoints()
                                .getOrDefault(id, Table.empty())
                                .forEach((address, node) -> {
                                    if (hosts.stream()
                                            .anyMatch(nodeAddress -> node.equals(nodeAddresses.get(nodeAddress)))) {
                                        removed.add(subnet.deriveFrom(address));
                                    }
                                })));
        return Immutable.sorted(removed);
    }

    /** Returns the given transit addresses of nodes, together with the addresses of the tasks on those nodes. */
    static SortedSet<Ipv4Address> addressesOfNodes(DesiredNodeState nodeState, Collection<Ipv4Address> hosts) {
        var removed = new TreeSet<>(hosts);
        var nodes = nodeState.transit().orElseThrow().nodes();
        for (var nodeAddress : hosts) {
            var underlayAddress = String.valueOf(nodes.get(nodeAddress));
            nodeState
                    .endpoints()
                    .values()
                    .forEach(tasks -> tasks.forEach((address, node) -> {
                        if (node.equals(underlayAddress)) {
                            removed.add(address);
                        }
                    }));
        }
        return Immutable.sorted(removed);
    }
}
