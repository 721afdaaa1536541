package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that every node gives containers IPv6 addresses, if any network has IPv6 enabled. */
public final class Ipv6Checks {
    private static final String CHECK = "ipv6";

    private Ipv6Checks() {}

    public static List<Finding> of(List<Node> nodes, List<NetworkState> networks) {
        var wanting = networks.stream()
                .filter(network -> network.ipv6().isPresent())
                .map(NetworkState::name)
                .toList();
        if (wanting.isEmpty()) {
            return List.of();
        }
        var found = new ArrayList<Finding>();
        for (var node : nodes) {
            if (!node.hasIpv6()) {
                found.add(Finding.warn(
                        CHECK,
                        "containers on " + node.description().hostname() + " have no IPv6 address on "
                                + OverlapChecks.names(wanting) + ": " + why(node),
                        "their names resolve to IPv4 addresses, so they remain reachable over IPv4; fix the cause, "
                                + "and new tasks get an IPv6 address"));
            }
        }
        return found.isEmpty()
                ? List.of(Finding.ok(
                        CHECK, "all nodes give containers IPv6 addresses on networks that have IPv6 enabled"))
                : found;
    }

    private static String why(Node node) {
        Optional<DataPath> path = node.description().dataPath();
        return path.isEmpty()
                ? "the node does not take part in multi-node overlay networks"
                : path.map(DataPath::ipv6Obstacle)
                        .filter(obstacle -> !obstacle.isEmpty())
                        .orElse("its daemon is an older version");
    }
}
