package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Node;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Optional;

/**
 * Validates the subnet that a user configured for a network. Every node on the network routes that subnet locally, so
 * it must not overlap another network, and a node whose own address is in it would lose its route to the other nodes.
 */
final class PoolCheck {
    private static final int MIN_PREFIX = 8;
    private static final int MAX_PREFIX = 30;
    private static final int LOOPBACK = 127;
    private static final int MULTICAST = 224;

    private PoolCheck() {}

    static Optional<Refusal> check(ClusterState state, NetworkSpec spec) {
        return spec.pools().stream()
                .findFirst()
                .flatMap(pool -> checkPool(pool)
                        .or(() -> conflictWithDataPath(state, pool.subnet()))
                        .or(() -> conflictWithNetworks(state, spec, pool.subnet()))
                        .or(() -> conflictWithNodes(state, pool.subnet())))
                .map(reason -> new Refusal.UnfitAddresses(spec.name(), reason));
    }

    private static Optional<String> checkPool(NetworkSpec.Pool pool) {
        var subnet = pool.subnet();
        if (subnet.prefix() < MIN_PREFIX || subnet.prefix() > MAX_PREFIX) {
            return Optional.of(
                    "subnet %s must have a prefix length between %d and %d".formatted(subnet, MIN_PREFIX, MAX_PREFIX));
        }
        long firstOctet = subnet.base().unsigned() >>> 24;
        if (firstOctet == 0 || firstOctet == LOOPBACK || firstOctet >= MULTICAST) {
            return Optional.of(
                    "subnet %s cannot be used for a network: use a subnet of 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16"
                            .formatted(subnet));
        }
        return pool.gateway()
                .filter(gateway -> !subnet.contains(gateway)
                        || gateway.equals(subnet.base())
                        || gateway.equals(subnet.broadcast()))
                .map(gateway -> "no matching subnet for gateway %s: the host addresses of %s are %s to %s"
                        .formatted(
                                gateway,
                                subnet,
                                subnet.first(),
                                subnet.broadcast().plus(-1)))
                .or(() -> pool.range()
                        .filter(range -> range.prefix() < subnet.prefix() || !subnet.contains(range.base()))
                        .map(range -> "no matching subnet for range %s: it is not within %s".formatted(range, subnet)));
    }

    private static Optional<String> conflictWithDataPath(ClusterState state, Subnet subnet) {
        var range = state.settings().dataPathRange();
        return subnet.overlaps(range)
                ? Optional.of("subnet %s overlaps %s, which nodes use for the routing mesh; choose a different subnet"
                        .formatted(subnet, range))
                : Optional.empty();
    }

    /**
     * Describes an overlap with another network's subnet. Networks that are being removed are ignored: they keep their
     * subnet until their last task has ended, and the new network waits for that.
     */
    private static Optional<String> conflictWithNetworks(ClusterState state, NetworkSpec spec, Subnet subnet) {
        return Owners.networks(state)
                .filter(other -> !other.name().equals(spec.name()))
                .flatMap(other -> subnet(other)
                        .filter(subnet::overlaps)
                        .map(taken ->
                                "subnet %s overlaps network \"%s\" (%s); choose a different subnet, or omit it to have one allocated"
                                        .formatted(subnet, other.name(), taken))
                        .stream())
                .findFirst();
    }

    private static Optional<String> conflictWithNodes(ClusterState state, Subnet subnet) {
        return state.nodes()
                .values()
                .flatMap(node -> address(node)
                        .filter(subnet::contains)
                        .or(() -> node.description().networks().addressIn(subnet))
                        .map(nodeAddress ->
                                ("subnet %s contains the address of node %s (%s), which would become unreachable from other "
                                                + "nodes; choose a different subnet")
                                        .formatted(subnet, node.description().hostname(), nodeAddress))
                        .stream())
                .findFirst();
    }

    /** Warns if the network would hide a destination that a node currently has a route to. */
    static Optional<String> warning(ClusterState state, NetworkSpec spec) {
        return spec.pools().stream()
                .findFirst()
                .map(NetworkSpec.Pool::subnet)
                .flatMap(subnet -> state.nodes()
                        .values()
                        .flatMap(node -> node.description().networks().routeInto(subnet).stream()
                                .map(route ->
                                        ("network %s: subnet %s overlaps %s, which node %s has a route to: hosts in the overlapping "
                                                        + "range will be unreachable from nodes on this network")
                                                .formatted(
                                                        spec.name(),
                                                        subnet,
                                                        route,
                                                        node.description().hostname())))
                        .findFirst());
    }

    /** The network's allocated subnet, or else its configured subnet. */
    static Optional<Subnet> subnet(Network network) {
        return network.subnet()
                .or(() -> network.spec().pools().stream()
                        .map(NetworkSpec.Pool::subnet)
                        .findFirst());
    }

    /** The host part of the node's HOST:PORT address; empty if it is not an IPv4 address. */
    private static Optional<Ipv4Address> address(Node node) {
        return Ipv4Address.parse(List.of(node.status().address().split(":", 2)).getFirst());
    }
}
