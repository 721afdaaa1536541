package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.PlainNetworks;
import io.stackctl.cluster.PublicAddresses;
import java.util.Optional;

/** Finds the traffic that is less protected than its operator expects. */
public final class ExposureProblems {
    private ExposureProblems() {}

    static void find(ClusterState state, Problems found) {
        for (Node node : state.nodes()) {
            bypassedFirewall(node).ifPresent(problem -> {
                if (node.status().state() == Node.State.DOWN) {
                    found.addUnresolved(problem.kind(), problem.id());
                } else {
                    found.add(problem);
                }
            });
        }
        if (PublicAddresses.areCrossed(state)) {
            PlainNetworks.inUse(state).forEach(network -> found.add(plainText(state, network)));
        }
    }

    /** The problem of a node whose published ports bypass a firewall that was turned on after it joined. */
    public static Optional<Problem> bypassedFirewall(Node node) {
        String hostname = node.description().hostname();
        return node.description()
                .dataPath()
                .filter(_ -> node.bypassesFirewall())
                .map(path -> new Problem(
                        ProblemKind.FIREWALL_BYPASSED,
                        node.id().value(),
                        Problem.Severity.WARNING,
                        hostname,
                        "",
                        hostname + " filters incoming traffic (" + path.filter()
                                + "), but traffic to published ports bypasses the filter",
                        Remedy.run(
                                "to keep it that way, choose the mode nftables again. To apply its firewall rules to"
                                        + " published ports, allow those that must stay open, then run on that node:",
                                "swarm",
                                "update",
                                "--published-ports",
                                "proxy")));
    }

    private static Problem plainText(ClusterState state, Network network) {
        return new Problem(
                ProblemKind.NETWORK_UNENCRYPTED,
                network.id().value(),
                Problem.Severity.WARNING,
                network.name(),
                OwningStack.of(state, network),
                "network " + network.name() + " carries plain text between public addresses",
                Remedy.of(
                        "to encrypt it, make sure that every node has wireguard-tools, and deploy it with a new name and"
                                + " with driver_opts: {encrypted: \"\"}, which replaces its tasks. To keep plain text,"
                                + " write driver_opts: {encrypted: \"false\"}"));
    }
}
