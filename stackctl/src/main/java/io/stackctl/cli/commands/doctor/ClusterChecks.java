package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.Responses;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Checks the cluster as its managers report it. */
public final class ClusterChecks {
    private final Responses.Nodes nodes;
    private final List<Problem> problems;

    /** {@code problems} decides which checks have passed. {@link ProblemFindings} shows the others. */
    public ClusterChecks(Responses.Nodes nodes, List<Problem> problems) {
        this.problems = problems;
        this.nodes = nodes;
    }

    /** Tests whether a manager's port is reachable from this host. */
    public interface PortProbe {
        /** Connects to {@code address} (HOST:PORT). The exception's message is the reason for a failure. */
        void connect(String address) throws IOException;

        /** Opens a TCP connection and closes it immediately. */
        static void connectTcp(String address) throws IOException {
            int colon = address.lastIndexOf(':');
            if (colon < 0) {
                throw new IOException("the address has no port");
            }
            var host = address.substring(0, colon).replaceAll("[\\[\\]]", "");
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress(host, Integer.parseInt(address.substring(colon + 1))), (int)
                        Limits.CONNECT_TIMEOUT.toMillis());
            }
        }
    }

    public List<Finding> run() {
        var findings = new ArrayList<Finding>();
        findings.add(quorum());
        if (hasNo(ProblemKind.NODE_DOWN)) {
            findings.add(Finding.ok("nodes", "0 of " + nodes.nodes().size() + " nodes are down"));
        }
        findings.addAll(engines());
        boolean allReport =
                nodes.nodes().stream().allMatch(node -> node.description().maxLogFormat() > 0);
        if (allReport && hasNo(ProblemKind.NODE_CONDITION)) {
            findings.add(Finding.ok("conditions", "no node reports a problem"));
        }
        findings.add(checkLogFormats());
        return List.copyOf(findings);
    }

    /** Also connects to the other managers. */
    public List<Finding> run(PortProbe probe) {
        var findings = new ArrayList<>(run());
        managers().stream()
                .filter(node -> !node.id().value().equals(nodes.self()))
                .filter(node -> !node.status().address().isEmpty())
                .forEach(node -> findings.add(checkReachable(node, probe)));
        return List.copyOf(findings);
    }

    private List<Node> managers() {
        return nodes.nodes().stream()
                .filter(node -> node.role() == Node.Role.MANAGER)
                .toList();
    }

    private Finding quorum() {
        int total = managers().size();
        long reachable = managers().stream().filter(nodes::isReachable).count();
        int needed = total / 2 + 1;
        var text = reachable + " of " + total + " managers are reachable, quorum is " + needed;
        if (nodes.leader().isEmpty()) {
            return Finding.fail(
                    "managers",
                    "the cluster has no leader",
                    "start the managers that are down; if they are permanently lost, see stackctl cluster recover");
        }
        if (reachable <= needed && total > 1) {
            return Finding.warn(
                    "managers",
                    text + ": if one more manager fails, the cluster loses quorum",
                    total % 2 == 0
                            ? "run three or five managers"
                            : "start or replace the managers that are down (stackctl node add --replace NODE HOST)");
        }
        return total == 1
                ? Finding.warn(
                        "managers",
                        "the cluster has only one manager",
                        "add two managers (stackctl node add --manager HOST HOST, or manually with stackctl swarm join-token manager), and take backups")
                : Finding.ok("managers", text);
    }

    private boolean hasNo(ProblemKind kind) {
        return problems.stream().noneMatch(problem -> problem.kind() == kind);
    }

    /** Covers the time until a daemon reports the condition of its engine. */
    private List<Finding> engines() {
        return nodes.nodes().stream()
                .filter(node -> node.status().state() == Node.State.READY
                        && node.description().engine().isEmpty()
                        && !node.has(NodeCondition.Kind.ENGINE))
                .map(node -> Finding.fail(
                        "node " + name(node),
                        "its Docker Engine is not responding",
                        "start Docker Engine on " + name(node)))
                .toList();
    }

    private Finding checkLogFormats() {
        var highest = nodes.nodes().stream()
                .mapToInt(node -> node.description().maxLogFormat())
                .max()
                .orElse(0);
        var outdatedNodes = nodes.nodes().stream()
                .filter(node -> node.description().maxLogFormat() < highest)
                .map(ClusterChecks::name)
                .collect(Collectors.joining(", "));
        return outdatedNodes.isEmpty()
                ? Finding.ok("versions", "all daemons support the same data formats")
                : Finding.warn("versions", "older daemons on " + outdatedNodes, "upgrade them, one node at a time");
    }

    private static Finding checkReachable(Node manager, PortProbe probe) {
        var address = manager.status().address();
        try {
            probe.connect(address);
            return Finding.ok("reach " + name(manager), address + " is reachable");
        } catch (IOException | IllegalArgumentException refused) {
            return Finding.fail(
                            "reach " + name(manager),
                            address + " is not reachable from this host: " + refused.getMessage(),
                            "start the manager's daemon, or open its port in the firewall between the two hosts")
                    .withUnreachable(name(manager));
        }
    }

    private static String name(Node node) {
        return node.description().hostname();
    }
}
