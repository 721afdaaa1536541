package io.stackctl.cli.doctor;

import io.stackctl.cli.client.NodeWays;
import io.stackctl.cli.client.NodeWays.Way;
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
 * What keeps packets from passing between machines. Each trouble is told once, of the machine that most of the ways have
 * in common, and not of each way.
 */
public final class WayChecks {
    private static final String CHECK = "packets between containers";

    /** What a packet grows by on its way between machines. */
    private static final int TUNNEL = 50;

    private final Map<String, Node> nodes;
    private final int port;
    private final NodeWays found;

    public WayChecks(List<Node> nodes, NodeWays found) {
        this.nodes = nodes.stream()
                .collect(Collectors.toMap(node -> node.id().value(), node -> node, (one, _) -> one, TreeMap::new));
        this.port = found.port();
        this.found = found;
    }

    /** The machine that the ways have in common, and those at their other ends. */
    private record Trouble(String machine, List<Way> ways) {
        TreeSet<String> others() {
            return ways.stream().map(this::other).collect(Collectors.toCollection(TreeSet::new));
        }

        private String other(Way way) {
            return way.from().equals(machine) ? way.to() : way.from();
        }

        boolean all(Predicate<Way> test) {
            return ways.stream().allMatch(test);
        }
    }

    public List<Finding> run() {
        if (found.members().size() < 2) {
            return List.of();
        }
        var findings = new ArrayList<Finding>();
        daemons(findings);
        found.members().stream()
                .filter(member -> !member.problem().isEmpty())
                .forEach(member -> findings.add(Finding.warn(
                        CHECK,
                        name(member.node()) + " was not tried: " + member.problem(),
                        "look at its daemon's log; the machine needs iproute2, nftables, and VXLAN in its kernel")));
        troubles(way -> way.tunnel() && !way.answered()).forEach(trouble -> findings.add(lost(trouble)));
        troubles(way -> way.answered() && way.passes() < way.mtu()).forEach(trouble -> findings.add(small(trouble)));
        troubles(way -> way.answered()
                        && way.passes() == way.mtu()
                        && !way.streamProblem().isEmpty())
                .forEach(trouble -> findings.add(hangs(trouble)));
        troubles(Way::silent).forEach(trouble -> findings.add(silent(trouble)));
        if (findings.isEmpty()) {
            findings.add(
                    Finding.ok(CHECK, "they pass on each of " + found.ways().size() + " ways, also large ones"));
        }
        return findings;
    }

    private void daemons(List<Finding> findings) {
        var closed = found.ways().stream()
                .filter(way -> !way.daemonProblem().isEmpty())
                .collect(Collectors.groupingBy(Way::to, TreeMap::new, Collectors.toList()));
        closed.forEach((to, ways) -> findings.add(Finding.fail(
                "daemon of " + name(to),
                ways.getFirst().daemonProblem() + ", as seen from "
                        + names(ways.stream().map(Way::from).collect(Collectors.toCollection(TreeSet::new))),
                "open that TCP port on " + name(to) + " for the other machines of the cluster")));
    }

    /** Takes the machine with the most such ways, then of those that are left the next one. */
    private List<Trouble> troubles(Predicate<Way> bad) {
        var left = new ArrayList<>(found.ways().stream().filter(bad).toList());
        var troubles = new ArrayList<Trouble>();
        while (!left.isEmpty()) {
            var count = new TreeMap<String, Integer>();
            left.forEach(way -> {
                count.merge(way.from(), 1, Integer::sum);
                count.merge(way.to(), 1, Integer::sum);
            });
            var most = count.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .orElseThrow()
                    .getKey();
            var its = left.stream()
                    .filter(way -> way.from().equals(most) || way.to().equals(most))
                    .toList();
            left.removeAll(its);
            troubles.add(new Trouble(most, its));
        }
        return troubles;
    }

    /** Of a packet that came and whose answer did not, the way back is the trouble. */
    private Finding lost(Trouble trouble) {
        var machine = name(trouble.machine());
        var others = names(trouble.others());
        boolean in = trouble.all(way -> way.arrives() == way.from().equals(trouble.machine()));
        boolean out = trouble.all(way -> way.arrives() == way.to().equals(trouble.machine()));
        var text = in
                ? "what " + others + " send to UDP port " + port + " of " + machine + " does not arrive"
                : out
                        ? "what " + machine + " sends to UDP port " + port + " of " + others + " does not arrive"
                        : "UDP port " + port + " is closed between " + machine + " and " + others;
        return Finding.fail(
                CHECK,
                text,
                in
                        ? "open it on " + machine + " for " + addresses(trouble.others())
                                + ", in its firewall and in that of the provider"
                        : "open it for " + addresses(new TreeSet<>(List.of(trouble.machine()))) + " on " + others
                                + ", and on " + machine + " for them, in firewalls of machines and provider;"
                                + " behind NAT give an address that the others reach: swarm join --data-path-addr");
    }

    private Finding small(Trouble trouble) {
        int passes = trouble.ways().stream()
                .min(Comparator.comparingInt(Way::passes))
                .map(Way::passes)
                .orElseThrow();
        return Finding.fail(
                CHECK,
                "between " + name(trouble.machine()) + " and " + names(trouble.others()) + " those of more than "
                        + passes + " bytes are lost, and connections hang",
                "something on the way takes only " + (passes + TUNNEL) + " bytes: set the MTU of the network card of "
                        + name(trouble.machine()) + " to that, and make the networks anew, or give them driver_opts"
                        + " com.docker.network.driver.mtu: \"" + passes + "\" in the compose file");
    }

    private Finding hangs(Trouble trouble) {
        return Finding.fail(
                CHECK,
                "datagrams pass between " + name(trouble.machine()) + " and " + names(trouble.others())
                        + ", and TCP does not (" + trouble.ways().getFirst().streamProblem() + ")",
                "network cards of virtual machines may write wrong checksums into VXLAN packets; try on "
                        + name(trouble.machine()) + ": ethtool -K DEVICE tx-checksum-ip-generic off; or another"
                        + " port for all nodes: swarm update --data-path-port");
    }

    private Finding silent(Trouble trouble) {
        var machine = name(trouble.machine());
        var others = names(trouble.others());
        return Finding.fail(
                "encrypted networks",
                "nothing passes between " + machine + " and " + others + ": UDP port " + found.wireguardPort()
                        + " is closed between them, or another program has it",
                "open it on " + machine + " for " + addresses(trouble.others()) + ", and there for " + machine
                        + ", in firewalls of machines and provider; \"ss -ulpn\" on a machine names the program that has it;"
                        + " another port for all nodes: swarm update --wireguard-port");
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
