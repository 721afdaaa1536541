package io.stackctl.node.dataplane;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.Transit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The IPv6 addresses at which this node's containers can reach other containers. An address is left out if this node or
 * the target's node has no IPv6 for containers, because connecting to it would time out.
 */
final class Ipv6Addresses {
    private final DesiredNodeState nodeState;
    private final Set<String> hosts;

    Ipv6Addresses(DesiredNodeState nodeState) {
        this.nodeState = nodeState;
        this.hosts = nodeState
                .transit()
                .filter(transit -> transit.ipv6().contains(transit.own()))
                .map(Ipv6Addresses::ipv6Nodes)
                .orElse(Set.of());
    }

    /** Returns the nodes that have IPv6, identified by the address to which their containers' packets are sent. */
    private static Set<String> ipv6Nodes(Transit transit) {
        var hosts = new HashSet<String>();
        transit.ipv6()
                .forEach(node -> Optional.ofNullable(transit.nodes().get(node)).ifPresent(hosts::add));
        return hosts;
    }

    /** Returns the network's IPv6 subnet, or empty if no container is reachable over IPv6. */
    Optional<Ipv6Subnet> subnet(NetworkId network) {
        return hosts.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(nodeState.networks().get(network)).flatMap(NetworkAssignment::ipv6);
    }

    /** Returns the IPv6 address of the container or service that has this IPv4 address on the network. */
    Optional<Ipv6Address> addressOf(NetworkId network, Ipv4Address address) {
        return subnet(network)
                .filter(_ -> !mayBeStandalone(network, address) && isReachable(network, address))
                .map(subnet -> subnet.deriveFrom(address));
    }

    /**
     * Whether the address may belong to a standalone container. The engine chooses the IPv6 address of such a
     * container, usually the one derived from its IPv4 address. Standalone containers use the upper half of the subnet;
     * tasks get addresses there only when the lower half is full.
     */
    private boolean mayBeStandalone(NetworkId network, Ipv4Address address) {
        return Optional.ofNullable(nodeState.networks().get(network))
                .filter(found -> found.spec().attachable())
                .map(NetworkAssignment::subnet)
                .filter(subnet -> address.unsigned() - subnet.base().unsigned() >= subnet.size() / 2)
                .isPresent();
    }

    private boolean isReachable(NetworkId network, Ipv4Address address) {
        return nodeState
                .services()
                .getOrDefault(network, Table.empty())
                .get(address)
                .map(tasks -> tasks.isEmpty() || !tasksWithIpv6(network, tasks).isEmpty())
                .orElseGet(() -> nodeState
                        .endpoints()
                        .getOrDefault(network, Table.empty())
                        .get(address)
                        .filter(hosts::contains)
                        .isPresent());
    }

    /** Returns the IPv4 addresses of the tasks that also have an IPv6 address. */
    List<Ipv4Address> tasksWithIpv6(NetworkId network, List<Ipv4Address> tasks) {
        var nodeByAddress = nodeState.endpoints().getOrDefault(network, Table.empty());
        return tasks.stream()
                .filter(task -> nodeByAddress.get(task).filter(hosts::contains).isPresent())
                .toList();
    }
}
