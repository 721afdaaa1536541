package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cluster.Node;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks for container networks that overlap the nodes' own addresses or routes. */
public final class OverlapChecks {
    private static final String CHECK = "subnets";
    private static final String RANGE_CHECK = "addresses between nodes";
    private static final int MAX_LISTED_NAMES = 5;

    /** The usual prefix length of a cloud network. */
    private static final int NODE_RANGE_PREFIX = 16;

    private OverlapChecks() {}

    private record Overlap(TreeSet<String> networks, TreeSet<String> nodes) {
        Overlap() {
            this(new TreeSet<>(), new TreeSet<>());
        }
    }

    public static List<Finding> of(List<Node> nodes, List<NetworkState> networks) {
        var findings = new ArrayList<Finding>();
        var routes = new TreeMap<Subnet, Overlap>();
        for (var network : networks) {
            Subnet.parse(network.subnet())
                    .ifPresent(subnet -> nodes.forEach(node -> check(network.name(), subnet, node, findings, routes)));
        }
        routes.forEach((route, users) -> findings.add(Finding.warn(
                CHECK,
                "%s %s %s, to which %s %s"
                        .formatted(
                                joinNames(users.networks),
                                users.networks.size() == 1 ? "overlaps" : "overlap",
                                route,
                                joinNames(users.nodes),
                                users.nodes.size() == 1 ? "has a route" : "have a route"),
                "nodes that have the network cannot reach the hosts in that range: remove the stack and "
                        + "deploy it again, so that the cluster picks a free subnet if there is one, or set a subnet "
                        + "(ipam in the compose file)")));
        return findings.isEmpty()
                ? List.of(Finding.ok(CHECK, "no network overlaps a node's own addresses or routes"))
                : findings;
    }

    /**
     * Finds networks whose subnet is in the same /16 as a node's address. Such subnets were allocated before the node
     * joined or by an earlier version. Pools of /16 or smaller are skipped, because the operator chose that range.
     */
    public static List<Finding> ofNodeAddressRanges(List<Node> nodes, List<NetworkState> networks, List<String> pools) {
        var widePools = pools.stream()
                .flatMap(pool -> Subnet.parse(pool).stream())
                .filter(pool -> pool.prefix() < NODE_RANGE_PREFIX)
                .toList();
        var subnets = new TreeMap<String, Subnet>();
        networks.forEach(network -> Subnet.parse(network.subnet())
                .filter(subnet -> widePools.stream().anyMatch(subnet::overlaps))
                .ifPresent(subnet -> subnets.put(network.name(), subnet)));
        var ranges = new TreeMap<Subnet, Overlap>();
        for (var node : nodes) {
            Ipv4Address.parse(node.status().address().replaceFirst(":.*", ""))
                    .map(address -> new Subnet(address, NODE_RANGE_PREFIX))
                    .ifPresent(range -> subnets.forEach((name, subnet) -> {
                        // Skip subnets that overlap one of the node's routes, which are reported separately.
                        if (range.overlaps(subnet)
                                && node.description()
                                        .networks()
                                        .routeInto(subnet)
                                        .isEmpty()) {
                            var users = ranges.computeIfAbsent(range, _ -> new Overlap());
                            users.networks.add(name);
                            users.nodes.add(node.description().hostname());
                        }
                    }));
        }
        return ranges.entrySet().stream()
                .map(
                        entry -> Finding.warn(
                                CHECK,
                                "%s, the range around the address of %s, contains %s"
                                        .formatted(
                                                entry.getKey(),
                                                joinNames(entry.getValue().nodes),
                                                joinNames(entry.getValue().networks)),
                                "if your cloud network or LAN has other hosts in those subnets, the nodes cannot reach them: remove "
                                        + "the stack and deploy it again, so that the cluster picks a subnet outside that range"))
                .toList();
    }

    /** Checks {@code range}, from which nodes get their node-to-node addresses. */
    public static Finding ofDataPathRange(Subnet range, List<Node> nodes, List<NetworkState> networks) {
        var users = new ArrayList<String>();
        for (var node : nodes) {
            var hostNetworks = node.description().networks();
            hostNetworks
                    .addressIn(range)
                    .map(hostAddress -> " has " + hostAddress)
                    .or(() -> hostNetworks.routeInto(range).map(route -> " has a route to " + route))
                    .ifPresent(use -> users.add(node.description().hostname() + use));
        }
        for (var network : networks) {
            Subnet.parse(network.subnet())
                    .filter(range::overlaps)
                    .ifPresent(subnet -> users.add("network " + network.name() + " has " + subnet));
        }
        return users.isEmpty()
                ? Finding.ok(RANGE_CHECK, "nothing else uses " + range)
                : Finding.warn(
                        RANGE_CHECK,
                        range + " is in use: " + joinNames(users),
                        "choose an unused range: stackctl swarm update --data-path-range RANGE");
    }

    private static void check(
            String network, Subnet subnet, Node node, List<Finding> findings, Map<Subnet, Overlap> routes) {
        var host = node.description().hostname();
        var hostAddress = node.description().networks().addressIn(subnet);
        if (hostAddress.isPresent()) {
            findings.add(
                    Finding.fail(
                            CHECK,
                            "network " + network + " (" + subnet + ") contains the address " + hostAddress.get()
                                    + " of " + host,
                            "nodes that have the network cannot reach " + host
                                    + " at that address: remove the stack and deploy it again with another subnet (ipam in the compose file)"));
            return;
        }
        node.description().networks().routeInto(subnet).ifPresent(route -> {
            var users = routes.computeIfAbsent(route, _ -> new Overlap());
            users.networks.add(network);
            users.nodes.add(host);
        });
    }

    static String joinNames(Collection<String> names) {
        var first = names.stream().limit(MAX_LISTED_NAMES).toList();
        return String.join(", ", first)
                + (names.size() > MAX_LISTED_NAMES ? " and " + (names.size() - MAX_LISTED_NAMES) + " more" : "");
    }
}
