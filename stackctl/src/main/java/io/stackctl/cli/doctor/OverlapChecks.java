package io.stackctl.cli.doctor;

import io.stackctl.cli.client.NetworkState;
import io.stackctl.cluster.Node;
import io.stackctl.spec.Subnet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Whether networks of containers have addresses that machines of the cluster have or reach themselves. */
public final class OverlapChecks {
    private static final String CHECK = "subnets";
    private static final String RANGE = "addresses between nodes";
    private static final int NAMED = 5;

    private OverlapChecks() {}

    private record Users(TreeSet<String> networks, TreeSet<String> nodes) {
        Users() {
            this(new TreeSet<>(), new TreeSet<>());
        }
    }

    public static List<Finding> of(List<Node> nodes, List<NetworkState> networks) {
        var found = new ArrayList<Finding>();
        var routes = new TreeMap<Subnet, Users>();
        for (var network : networks) {
            Subnet.parse(network.subnet())
                    .ifPresent(subnet -> nodes.forEach(node -> look(network.name(), subnet, node, found, routes)));
        }
        routes.forEach(
                (route, users) -> found.add(
                        Finding.warn(
                                CHECK,
                                "%s %s %s, which %s %s to"
                                        .formatted(
                                                names(users.networks),
                                                users.networks.size() == 1 ? "has addresses of" : "have addresses of",
                                                route,
                                                names(users.nodes),
                                                users.nodes.size() == 1 ? "has a route" : "have a route"),
                                "what has these addresses there is not reached from machines with the network: remove the stack and deploy it"
                                        + " again, for the cluster takes a free subnet where there is one, or give it one (ipam in the compose file)")));
        return found.isEmpty()
                ? List.of(Finding.ok(CHECK, "no network has addresses that a machine has or reaches itself"))
                : found;
    }

    /** {@code range}: from which nodes have their addresses between each other. */
    public static Finding ofRange(Subnet range, List<Node> nodes, List<NetworkState> networks) {
        var users = new ArrayList<String>();
        for (var node : nodes) {
            var machine = node.description().networks();
            machine.addressIn(range)
                    .map(own -> " has " + own)
                    .or(() -> machine.routeInto(range).map(route -> " has a route to " + route))
                    .ifPresent(use -> users.add(node.description().hostname() + use));
        }
        for (var network : networks) {
            Subnet.parse(network.subnet())
                    .filter(range::overlaps)
                    .ifPresent(subnet -> users.add("network " + network.name() + " has " + subnet));
        }
        return users.isEmpty()
                ? Finding.ok(RANGE, "nothing else uses " + range)
                : Finding.warn(
                        RANGE,
                        range + " is in use: " + names(users),
                        "take a range that is free: stackctl swarm update --data-path-range RANGE");
    }

    private static void look(String network, Subnet subnet, Node node, List<Finding> found, Map<Subnet, Users> routes) {
        var host = node.description().hostname();
        var own = node.description().networks().addressIn(subnet);
        if (own.isPresent()) {
            found.add(
                    Finding.fail(
                            CHECK,
                            "network " + network + " (" + subnet + ") has the address " + own.get() + " of " + host,
                            "machines with the network do not reach " + host
                                    + " by it: remove the stack and deploy it again with another subnet (ipam in the compose file)"));
            return;
        }
        node.description().networks().routeInto(subnet).ifPresent(route -> {
            var users = routes.computeIfAbsent(route, _ -> new Users());
            users.networks.add(network);
            users.nodes.add(host);
        });
    }

    static String names(Collection<String> all) {
        var first = all.stream().limit(NAMED).toList();
        return String.join(", ", first) + (all.size() > NAMED ? " and " + (all.size() - NAMED) + " more" : "");
    }
}
