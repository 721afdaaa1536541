package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.state.Diagnosis;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks connectivity, clock skew and replication lag between managers. */
public final class ManagerChecks {
    private final Responses.Nodes nodes;
    private final Diagnosis first;
    private final Diagnosis second;

    /** Compares two diagnoses; {@code second} must be taken shortly after {@code first}. */
    public ManagerChecks(Responses.Nodes nodes, Diagnosis first, Diagnosis second) {
        this.nodes = nodes;
        this.first = first;
        this.second = second;
    }

    public List<Finding> run() {
        var findings = new ArrayList<Finding>();
        findings.addAll(connectivity());
        findings.addAll(clocks());
        findings.addAll(lag());
        findings.addAll(safeMode());
        findings.addAll(DeployRoleChecks.of(second));
        return List.copyOf(findings);
    }

    private List<Finding> safeMode() {
        var managers = new ArrayList<>(List.of(second));
        second.peers().forEach(other -> other.reply().ifPresent(managers::add));

        var findings = new ArrayList<Finding>();
        for (var manager : managers) {
            if (manager.safeMode()) {
                findings.add(Finding.fail(
                        "safe mode of " + name(manager.node()),
                        "nothing is reconciled while this manager is the leader",
                        "restart its stackd without --safe-mode"));
            }
        }

        return findings;
    }

    private List<Finding> connectivity() {
        var failures = new ArrayList<Finding>();
        addConnectionFailures(second, failures);
        second.peers().forEach(other -> other.reply().ifPresent(reply -> addConnectionFailures(reply, failures)));
        if (!failures.isEmpty()) {
            return failures;
        }
        return second.peers().isEmpty()
                ? List.of()
                : List.of(Finding.ok("ways", "all " + (second.peers().size() + 1) + " managers can reach each other"));
    }

    private void addConnectionFailures(Diagnosis from, List<Finding> findings) {
        for (var other : from.peers()) {
            if (!other.problem().isEmpty()) {
                findings.add(Finding.fail(
                                "way " + name(from.node()) + " to " + name(other.node()),
                                other.problem(),
                                other.denied()
                                        ? name(other.node()) + " is running, but does not accept " + name(from.node())
                                                + " as a manager; compare stackctl node ls on both"
                                        : "start the daemon on " + name(other.node()) + ", or open its port to "
                                                + name(from.node()))
                        .withUnreachable(name(from.node()), name(other.node())));
            }
        }
    }

    private List<Finding> clocks() {
        var findings = new ArrayList<Finding>();
        for (var other : second.peers()) {
            if (other.reply().isPresent()) {
                var roundTrip = Duration.between(other.requestedAt(), other.respondedAt());
                var localTime = other.requestedAt().plus(roundTrip.dividedBy(2));
                compareClocks(
                        second.node(),
                        localTime,
                        other.node(),
                        other.reply().get().now(),
                        findings);
            }
        }
        return findings.isEmpty() && nodes.nodes().stream().noneMatch(node -> node.has(NodeCondition.Kind.CLOCK))
                ? List.of(
                        Finding.ok("clocks", "clocks differ by less than " + Limits.MAX_CLOCK_SKEW.toSeconds() + " s"))
                : findings;
    }

    private void compareClocks(
            String node, Instant localTime, String otherNode, Instant remoteTime, List<Finding> findings) {
        var check = "clock of " + name(otherNode);
        boolean reported = findings.stream().anyMatch(finding -> finding.check().equals(check));
        if (!reported && Duration.between(localTime, remoteTime).abs().compareTo(Limits.MAX_CLOCK_SKEW) > 0) {
            findings.add(Finding.warn(
                    check,
                    "its clock read " + remoteTime.truncatedTo(ChronoUnit.SECONDS) + " when the clock of " + name(node)
                            + " read " + localTime.truncatedTo(ChronoUnit.SECONDS),
                    "synchronize the clocks of both hosts with a time service: certificate checks fail when "
                            + "clocks are 30 minutes apart"));
        }
    }

    /** Finds managers that, in the second diagnosis, have not reached the revision that the leader had in the first. */
    private List<Finding> lag() {
        var before = revisions(first);
        long leaderRevision = before.getOrDefault(nodes.leader(), 0L);
        var lagging = new ArrayList<Finding>();
        revisions(second).forEach((node, revision) -> {
            if (revision < leaderRevision) {
                lagging.add(Finding.warn(
                        "log of " + name(node),
                        "at revision " + revision + ", but the leader was already at " + leaderRevision
                                + " a moment ago",
                        "check its disk and network: it responds slowly and does not help to reach a quorum"));
            }
        });
        if (!lagging.isEmpty()) {
            return lagging;
        }
        return second.peers().isEmpty() ? List.of() : List.of(Finding.ok("logs", "no manager lags behind the leader"));
    }

    private static Map<String, Long> revisions(Diagnosis diagnosis) {
        var revisions = new TreeMap<String, Long>();
        revisions.put(diagnosis.node(), diagnosis.revision());
        diagnosis
                .peers()
                .forEach(other -> other.reply().ifPresent(reply -> revisions.put(other.node(), reply.revision())));
        return revisions;
    }

    private String name(String id) {
        return nodes.nodes().stream()
                .filter(node -> node.id().value().equals(id))
                .map(Node::description)
                .map(Node.Description::hostname)
                .findFirst()
                .orElse(id);
    }
}
