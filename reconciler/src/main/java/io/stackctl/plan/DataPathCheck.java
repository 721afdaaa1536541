package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the data path range, from which nodes get their transit addresses, and the data path ports. */
public final class DataPathCheck {
    /** Limits the size of the range: a conntrack mark has only enough bits to identify the nodes of a /16. */
    private static final int MIN_PREFIX = 16;

    private static final int MAX_PREFIX = 28;
    private static final int LOOPBACK = 127;
    private static final int MULTICAST = 224;

    private DataPathCheck() {}

    /** Validates the range for an existing cluster. Returns the problem, or empty if there is none. */
    public static Optional<String> of(ClusterState state, Subnet range) {
        return checkRange(range)
                .or(() -> conflictWithPools(state.settings().addressPools(), range))
                .or(() -> state.nodes().size() > range.size() - 2
                        ? Optional.of("range " + range + " has fewer addresses than the swarm has nodes")
                        : Optional.empty())
                .or(() -> Owners.networks(state)
                        .flatMap(network -> conflictWithNetwork(network, range).stream())
                        .findFirst())
                .or(() -> state.nodes()
                        .values()
                        .flatMap(node ->
                                conflictWithHost(
                                        node.description().hostname(),
                                        node.description().networks(),
                                        range)
                                        .stream())
                        .findFirst());
    }

    /** Validates the range for a new cluster on a host with the given networks. */
    public static Optional<String> ofNew(List<Subnet> pools, HostNetworks hostNetworks, Subnet range) {
        return checkRange(range)
                .or(() -> conflictWithPools(pools, range))
                .or(() -> conflictWithHost("this host", hostNetworks, range));
    }

    /** Validates a new port for overlay network traffic. */
    public static Optional<String> ofPort(ClusterState state, int port) {
        return Owners.services(state)
                .filter(service -> publishes(service, port))
                .findFirst()
                .map(service -> "UDP port " + port + " is published by service " + service.name());
    }

    static boolean publishes(Service service, int port) {
        return service.ports().stream()
                .anyMatch(published -> published.protocol() == PortSpec.Protocol.UDP
                        && published.published().equals(Optional.of(port)));
    }

    /** Checks that the two ports differ. {@code wireguardPort} is 0 for the default, which never conflicts. */
    public static Optional<String> ofPorts(int dataPathPort, int wireguardPort) {
        return dataPathPort == wireguardPort
                ? Optional.of("UDP port " + dataPathPort
                        + " cannot carry both encrypted and unencrypted overlay traffic: specify different ports for "
                        + "--data-path-port and --wireguard-port")
                : Optional.empty();
    }

    private static Optional<String> checkRange(Subnet range) {
        long firstOctet = range.base().unsigned() >>> 24;
        if (range.prefix() < MIN_PREFIX || range.prefix() > MAX_PREFIX) {
            return Optional.of(
                    "range " + range + " must have a prefix length between " + MIN_PREFIX + " and " + MAX_PREFIX);
        }
        return firstOctet == 0 || firstOctet == LOOPBACK || firstOctet >= MULTICAST
                ? Optional.of("range " + range
                        + " cannot be used for node addresses: use a subnet of 198.18.0.0/15 or of a private range")
                : Optional.empty();
    }

    private static Optional<String> conflictWithPools(List<Subnet> pools, Subnet range) {
        return pools.stream()
                .filter(range::overlaps)
                .findFirst()
                .map(pool -> "range " + range + " overlaps " + pool + ", an address pool for container networks");
    }

    private static Optional<String> conflictWithNetwork(Network network, Subnet range) {
        return network.subnet()
                .filter(range::overlaps)
                .map(taken -> "range " + range + " overlaps network \"" + network.name() + "\" (" + taken + ")");
    }

    private static Optional<String> conflictWithHost(String name, HostNetworks hostNetworks, Subnet range) {
        return Stream.concat(
                        hostNetworks.addressIn(range).map(address -> name + " has address " + address).stream(),
                        hostNetworks.routeInto(range).map(route -> name + " has a route to " + route).stream())
                .findFirst()
                .map(reason -> "range " + range + " is in use: " + reason);
    }
}
