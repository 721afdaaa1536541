package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.state.Diagnosis;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.Quarantine;
import io.stackctl.cluster.Workload;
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
        var found = new ArrayList<Finding>();
        found.addAll(connectivity());
        found.addAll(clocks());
        found.addAll(lag());
        found.addAll(containment());
        found.addAll(DeployRoleChecks.of(second));
        return List.copyOf(found);
    }

    /** Asks every manager, because only the leader knows the quarantines until the log format can store them. */
    private List<Finding> containment() {
        var managers = new ArrayList<>(List.of(second));
        second.others().forEach(other -> other.reply().ifPresent(managers::add));
        var quarantines = new TreeMap<Workload, Quarantine>();
        var found = new ArrayList<Finding>();
        for (var manager : managers) {
            manager.quarantines().forEach(quarantine -> quarantines.putIfAbsent(quarantine.workload(), quarantine));
            if (manager.safeMode()) {
                found.add(Finding.fail(
                        "safe mode of " + name(manager.node()),
                        "nothing is reconciled while this manager is the leader",
                        "restart its stackd without --safe-mode"));
            }
        }
        quarantines
                .values()
                .forEach(quarantine -> found.add(Finding.fail(
                        quarantine.subject(), "quarantined: " + quarantine.reason(), quarantine.remedy())));
        return found;
    }

    private List<Finding> connectivity() {
        var closed = new ArrayList<Finding>();
        closed(second, closed);
        second.others().forEach(other -> other.reply().ifPresent(reply -> closed(reply, closed)));
        if (!closed.isEmpty()) {
            return closed;
        }
        return second.others().isEmpty()
                ? List.of()
                : List.of(Finding.ok("ways", "all " + (second.others().size() + 1) + " managers can reach each other"));
    }

    private void closed(Diagnosis from, List<Finding> found) {
        for (var other : from.others()) {
            if (!other.problem().isEmpty()) {
                found.add(Finding.fail(
                        "way " + name(from.node()) + " to " + name(other.node()),
                        other.problem(),
                        other.problem().startsWith("Permission denied")
                                ? name(other.node()) + " is running, but does not accept " + name(from.node())
                                        + " as a manager; compare stackctl node ls on both"
                                : "start the daemon on " + name(other.node()) + ", or open its port to "
                                        + name(from.node())));
            }
        }
    }

    private List<Finding> clocks() {
        var found = new ArrayList<Finding>();
        for (var other : second.others()) {
            if (other.reply().isPresent()) {
                var trip = Duration.between(other.requestedAt(), other.respondedAt());
                var here = other.requestedAt().plus(trip.dividedBy(2));
                compare(second.node(), here, other.node(), other.reply().get().now(), found);
            }
        }
        sessions(second, found);
        second.others().forEach(other -> other.reply().ifPresent(reply -> sessions(reply, found)));
        return found.isEmpty() && nodes.nodes().stream().noneMatch(node -> node.has(NodeCondition.Kind.CLOCK))
                ? List.of(Finding.ok("clocks", "clocks differ by less than " + Limits.CLOCKS.toSeconds() + " s"))
                : found;
    }

    /** These readings date from the start of each session, so a node's own, current check supersedes them. */
    private void sessions(Diagnosis manager, List<Finding> found) {
        if (nodes.nodes().stream().allMatch(node -> node.description().formats() >= NodeCondition.FORMAT)) {
            return;
        }
        for (var clock : manager.clocks()) {
            compare(manager.node(), clock.manager(), clock.node(), clock.there(), found);
        }
    }

    private void compare(String node, Instant at, String otherNode, Instant there, List<Finding> found) {
        var check = "clock of " + name(otherNode);
        boolean reported = found.stream().anyMatch(finding -> finding.check().equals(check));
        if (!reported && Duration.between(at, there).abs().compareTo(Limits.CLOCKS) > 0) {
            found.add(Finding.warn(
                    check,
                    "its clock read " + there.truncatedTo(ChronoUnit.SECONDS) + " when the clock of " + name(node)
                            + " read " + at.truncatedTo(ChronoUnit.SECONDS),
                    "synchronize the clocks of both hosts with a time service: certificate checks fail when "
                            + "clocks are 30 minutes apart"));
        }
    }

    /** Finds managers that, in the second diagnosis, have not reached the revision that the leader had in the first. */
    private List<Finding> lag() {
        var before = revisions(first);
        long withLeader = before.getOrDefault(nodes.leader(), 0L);
        var lagging = new ArrayList<Finding>();
        revisions(second).forEach((node, revision) -> {
            if (revision < withLeader) {
                lagging.add(Finding.warn(
                        "log of " + name(node),
                        "at revision " + revision + ", but the leader was already at " + withLeader + " a moment ago",
                        "check its disk and network: it responds slowly and does not help to reach a quorum"));
            }
        });
        if (!lagging.isEmpty()) {
            return lagging;
        }
        return second.others().isEmpty() ? List.of() : List.of(Finding.ok("logs", "no manager lags behind the leader"));
    }

    private static Map<String, Long> revisions(Diagnosis diagnosis) {
        var revisions = new TreeMap<String, Long>();
        revisions.put(diagnosis.node(), diagnosis.revision());
        diagnosis
                .others()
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
