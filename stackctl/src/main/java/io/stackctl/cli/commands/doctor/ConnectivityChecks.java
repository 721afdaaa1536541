package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.state.NetworkPaths;
import io.stackctl.cli.client.state.NetworkPaths.NetworkPath;
import io.stackctl.cluster.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks connectivity between nodes. Each problem is reported once, for the node that most of the failing paths have in
 * common, not once per path.
 */
public final class ConnectivityChecks {
    private static final String CHECK = "packets between containers";

    /** The encapsulation overhead of a packet between nodes, in bytes. */
    private static final int VXLAN_OVERHEAD = 50;

    private final Map<String, Node> nodes;
    private final int port;
    private final NetworkPaths probeResult;

    public ConnectivityChecks(List<Node> nodes, NetworkPaths probeResult) {
        this.nodes = nodes.stream()
                .collect(Collectors.toMap(node -> node.id().value(), node -> node, (first, _) -> first, TreeMap::new));
        this.port = probeResult.port();
        this.probeResult = probeResult;
    }

    /** A group of failing network paths and the node that they have in common. */
    private record PathFailures(String host, List<NetworkPath> paths) {
        TreeSet<String> otherNodes() {
            return paths.stream().map(this::other).collect(Collectors.toCollection(TreeSet::new));
        }

        private String other(NetworkPath path) {
            return path.from().equals(host) ? path.to() : path.from();
        }

        boolean allMatch(Predicate<NetworkPath> test) {
            return paths.stream().allMatch(test);
        }
    }

    public List<Finding> run() {
        if (probeResult.members().size() < 2) {
            return List.of();
        }
        var findings = new ArrayList<Finding>();
        checkDaemonPorts(findings);
        probeResult.members().stream()
                .filter(member -> !member.problem().isEmpty())
                .forEach(member -> findings.add(Finding.warn(
                                CHECK,
                                name(member.node()) + " was not tested: " + member.problem(),
                                "check its daemon's log; the host needs iproute2, nftables and kernel support for VXLAN")
                        .withUnreachable(name(member.node()))));
        groupFailures(path -> path.tunnelTested() && !path.responded())
                .forEach(group -> findings.add(packetLoss(group).withUnreachable(commonNodes(group))));
        groupFailures(path -> path.responded() && path.largestPacket() < path.mtu())
                .forEach(group -> findings.add(mtuTooSmall(group)));
        groupFailures(path -> path.responded()
                        && path.largestPacket() == path.mtu()
                        && !path.streamProblem().isEmpty())
                .forEach(group -> findings.add(tcpFailure(group)));
        groupFailures(NetworkPath::encryptedUnreachable)
                .forEach(group -> findings.add(wireguardFailure(group).withUnreachable(commonNodes(group))));
        if (findings.isEmpty()) {
            findings.add(Finding.ok(
                    CHECK,
                    "packets, including large ones, pass on all "
                            + probeResult.paths().size() + " network paths"));
        }
        return List.copyOf(findings);
    }

    /** The names of the nodes that are part of every failing path of the group. */
    private String[] commonNodes(PathFailures group) {
        var others = group.otherNodes();
        return others.size() == 1
                ? new String[] {name(group.host()), name(others.first())}
                : new String[] {name(group.host())};
    }

    private void checkDaemonPorts(List<Finding> findings) {
        var closed = probeResult.paths().stream()
                .filter(path -> !path.daemonProblem().isEmpty())
                .collect(Collectors.groupingBy(NetworkPath::to, TreeMap::new, Collectors.toList()));
        closed.forEach((to, paths) -> findings.add(Finding.fail(
                        "daemon of " + name(to),
                        paths.getFirst().daemonProblem() + ", as seen from "
                                + names(paths.stream()
                                        .map(NetworkPath::from)
                                        .collect(Collectors.toCollection(TreeSet::new))),
                        "open that TCP port on " + name(to) + " to the other nodes")
                .withUnreachable(name(to))));
    }

    /**
     * Groups the failing paths greedily: the node with the most failing paths first, then the same for the remaining
     * paths.
     */
    private List<PathFailures> groupFailures(Predicate<NetworkPath> isFailing) {
        var remaining =
                new ArrayList<>(probeResult.paths().stream().filter(isFailing).toList());
        var failures = new ArrayList<PathFailures>();
        while (!remaining.isEmpty()) {
            var count = new TreeMap<String, Integer>();
            remaining.forEach(path -> {
                count.merge(path.from(), 1, Integer::sum);
                count.merge(path.to(), 1, Integer::sum);
            });
            var worstNode = count.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .orElseThrow()
                    .getKey();
            var nodePaths = remaining.stream()
                    .filter(path -> path.from().equals(worstNode) || path.to().equals(worstNode))
                    .toList();
            remaining.removeAll(nodePaths);
            failures.add(new PathFailures(worstNode, nodePaths));
        }
        return failures;
    }

    /**
     * Reports packet loss and which direction is blocked. If a packet arrived but its response did not, the return path
     * is at fault.
     */
    private Finding packetLoss(PathFailures group) {
        var host = name(group.host());
        var otherNodes = names(group.otherNodes());
        boolean inboundBlocked =
                group.allMatch(path -> path.packetsArrive() == path.from().equals(group.host()));
        boolean outboundBlocked =
                group.allMatch(path -> path.packetsArrive() == path.to().equals(group.host()));
        var text = inboundBlocked
                ? "packets from " + otherNodes + " to UDP port " + port + " of " + host + " do not arrive"
                : outboundBlocked
                        ? "packets from " + host + " to UDP port " + port + " of " + otherNodes + " do not arrive"
                        : "UDP port " + port + " is closed between " + host + " and " + otherNodes;
        return Finding.fail(
                CHECK,
                text,
                inboundBlocked
                        ? "open the port on " + host + " to " + addresses(group.otherNodes())
                                + ", in both the host's and the provider's firewall"
                        : "open the port on " + otherNodes + " to " + addresses(new TreeSet<>(List.of(group.host())))
                                + ", and on " + host
                                + " to those nodes, in both the hosts' and the provider's firewalls; behind NAT, forward the "
                                + "port and advertise the public address: swarm update --advertise-addr");
    }

    private Finding mtuTooSmall(PathFailures group) {
        int maxPacketSize = group.paths().stream()
                .min(Comparator.comparingInt(NetworkPath::largestPacket))
                .map(NetworkPath::largestPacket)
                .orElseThrow();
        return Finding.fail(
                CHECK,
                "packets larger than " + maxPacketSize + " bytes are lost between " + name(group.host()) + " and "
                        + names(group.otherNodes()) + ", so connections hang",
                "the path MTU is only " + (maxPacketSize + VXLAN_OVERHEAD)
                        + " bytes: set the MTU of the network interface of "
                        + name(group.host())
                        + " to that value and recreate the networks, or give them driver_opts com.docker.network.driver.mtu: \""
                        + maxPacketSize + "\" in the compose file");
    }

    private Finding tcpFailure(PathFailures group) {
        return Finding.fail(
                CHECK,
                "UDP works between " + name(group.host()) + " and " + names(group.otherNodes()) + ", but TCP does not ("
                        + group.paths().getFirst().streamProblem() + ")",
                "network interfaces of virtual machines can write bad checksums into VXLAN packets; try this on "
                        + name(group.host())
                        + ": ethtool -K DEVICE tx-checksum-ip-generic off; or change the port for all nodes: swarm "
                        + "update --data-path-port");
    }

    private Finding wireguardFailure(PathFailures group) {
        var host = name(group.host());
        var otherNodes = names(group.otherNodes());
        return Finding.fail(
                "encrypted networks",
                "no traffic passes between " + host + " and " + otherNodes + ": UDP port " + probeResult.wireguardPort()
                        + " is closed between them, or another program is using it",
                "open the port on " + host + " to " + addresses(group.otherNodes()) + ", and on those nodes to "
                        + host
                        + ", in both the hosts' and the provider's firewalls; \"ss -ulpn\" shows which program is using "
                        + "the port on a host; to change the port for all nodes: swarm update --wireguard-port");
    }

    private String addresses(Set<String> ids) {
        return ids.stream()
                .map(id -> Optional.ofNullable(nodes.get(id))
                        .map(node -> node.description()
                                .dataPath()
                                .map(path -> path.address())
                                .filter(address -> !address.isEmpty())
                                .orElse(node.status().address().replaceAll(":[0-9]+$", "")))
                        .orElse(id))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private String names(Set<String> ids) {
        return ids.stream().map(this::name).sorted().collect(Collectors.joining(", "));
    }

    private String name(String id) {
        return Optional.ofNullable(nodes.get(id))
                .map(node -> node.description().hostname())
                .orElse(id);
    }
}
