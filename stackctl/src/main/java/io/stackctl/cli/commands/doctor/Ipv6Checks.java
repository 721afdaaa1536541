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
        var ipv6Networks = networks.stream()
                .filter(network -> network.ipv6().isPresent())
                .map(NetworkState::name)
                .toList();
        if (ipv6Networks.isEmpty()) {
            return List.of();
        }
        var findings = new ArrayList<Finding>();
        for (var node : nodes) {
            if (!node.hasIpv6()) {
                findings.add(Finding.warn(
                        CHECK,
                        "containers on " + node.description().hostname() + " have no IPv6 address on "
                                + OverlapChecks.joinNames(ipv6Networks) + ": " + reason(node),
                        "their names resolve to IPv4 addresses, so they remain reachable over IPv4; fix the cause, "
                                + "and new tasks get an IPv6 address"));
            }
        }
        return findings.isEmpty()
                ? List.of(Finding.ok(
                        CHECK, "all nodes give containers IPv6 addresses on networks that have IPv6 enabled"))
                : findings;
    }

    private static String reason(Node node) {
        Optional<DataPath> path = node.description().dataPath();
        return path.isEmpty()
                ? "the node does not take part in multi-node overlay networks"
                : path.map(DataPath::ipv6Obstacle)
                        .filter(obstacle -> !obstacle.isEmpty())
                        .orElse("its daemon is an older version");
    }
}
