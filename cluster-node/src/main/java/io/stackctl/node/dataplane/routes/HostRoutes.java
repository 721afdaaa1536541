package io.stackctl.node.dataplane.routes;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.docker.network.Bridge;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.Subnet;
import io.stackctl.view.NetworkAssignment;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Compares the host's policy routing, which VPNs such as Tailscale and wg-quick use, with the cluster's networks. */
public final class HostRoutes {
    private final Supplier<Optional<HostProgram>> ip;
    private volatile List<Subnet> lastRanges = List.of();

    /** Reads this host's routes. */
    public HostRoutes() {
        this(() -> HostProgram.find("ip"));
    }

    /** {@code ip} supplies nothing while the program is not installed. */
    public HostRoutes(Supplier<Optional<HostProgram>> ip) {
        this.ip = ip;
    }

    private RoutingPolicy read() throws IOException {
        var program = ip.get();
        return program.isEmpty()
                ? RoutingPolicy.parse("", "")
                : RoutingPolicy.parse(
                        program.get().list("-4", "rule", "show"),
                        program.get().list("-4", "-oneline", "route", "show", "table", "all"));
    }

    /**
     * Returns the ranges that the host routes outside its main table, or the last result if they cannot be read.
     *
     * @param networks the IDs of the cluster networks on this node, which are omitted
     */
    public List<Subnet> outsideMainTable(Collection<String> networks) {
        var clusterDevices = new HashSet<>(Set.of(Tunnels.TRANSIT, Tunnels.WIREGUARD));
        networks.forEach(network -> clusterDevices.add(Bridge.name(new NetworkId(network))));
        try {
            lastRanges = read().rangesOutsideMain(clusterDevices::contains);
        } catch (IOException _) {
            // Keep the last result.
        }
        return lastRanges;
    }

    /** Describes a route or rule that diverts the packets of one of the node's networks or of the routing mesh. */
    public Optional<Advice> conflict(List<NetworkAssignment> networks) throws IOException {
        var sorted = networks.stream()
                .sorted(Comparator.comparing(network -> network.spec().name()))
                .toList();
        var found = ipv4Conflict(sorted);
        return found.isPresent() ? found : ipv6Conflict(sorted);
    }

    /**
     * Asks the kernel for one address of each subnet, which detects routes that cover the whole subnet, but not
     * narrower ones.
     */
    private Optional<Advice> ipv6Conflict(List<NetworkAssignment> networks) throws IOException {
        var program = ip.get();
        if (program.isEmpty()
                || networks.stream().allMatch(network -> network.ipv6().isEmpty())) {
            return Optional.empty();
        }
        var main = program.get().list("-6", "-oneline", "route", "show", "table", "main");
        for (var network : networks) {
            var device = " dev " + Bridge.name(network.id()) + " ";
            // A node without IPv6 creates the bridge without the subnet.
            var subnet = network.ipv6()
                    .filter(wanted -> main.lines()
                            .anyMatch(route -> route.contains(device)
                                    && Ipv6Subnet.parse(route.split(" ", 2)[0]).equals(Optional.of(wanted))));
            if (subnet.isEmpty()) {
                continue;
            }
            var address = subnet.get().deriveFrom(network.subnet().base());
            if (!route(program.get(), address).contains(device)) {
                return Optional.of(Advice.of(
                        "an IPv6 route or rule diverts the traffic of network %s (%s)"
                                .formatted(network.spec().name(), subnet.get()),
                        "remove it, or if it is outside the main table, run: ip -6 rule add to %s lookup main priority 1"
                                .formatted(subnet.get())));
            }
        }
        return Optional.empty();
    }

    /** Returns the output of {@code ip route get}, or an empty string if a route or rule rejects the address. */
    private static String route(HostProgram ip, Ipv6Address address) throws IOException {
        try {
            return ip.list("-6", "-oneline", "route", "get", address.toString());
        } catch (HostProgram.CommandFailedException _) {
            return "";
        }
    }

    private Optional<Advice> ipv4Conflict(List<NetworkAssignment> networks) throws IOException {
        var policy = read();
        return networks.stream()
                .flatMap(network -> conflict(
                        policy,
                        Bridge.name(network.id()),
                        "network " + network.spec().name(),
                        "create the network again with another subnet")
                        .stream())
                .findFirst()
                .or(() -> conflict(
                        policy,
                        Tunnels.TRANSIT,
                        "the routing mesh",
                        "choose another range with stackctl swarm update --data-path-range RANGE"));
    }

    private static Optional<Advice> conflict(RoutingPolicy policy, String device, String name, String remedy) {
        return policy.subnetOf(device)
                .flatMap(subnet -> policy.diversion(subnet, device)
                        .map(diversion -> Advice.of(
                                "%s diverts the traffic of %s (%s)".formatted(diversion.cause(), name, subnet),
                                "remove it, or " + remedy
                                        + diversion
                                                .priority()
                                                .map(priority -> ", or run: ip rule add to %s lookup main priority %d"
                                                        .formatted(subnet, Math.max(priority - 1, 0)))
                                                .orElse(""))));
    }
}
