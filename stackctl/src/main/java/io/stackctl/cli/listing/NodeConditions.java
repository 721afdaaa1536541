package io.stackctl.cli.listing;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.Task;
import io.stackctl.report.ServiceState;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Warns about node conditions, which are lasting problems such as a full disk. The warnings are separate from the
 * tables because scripts depend on their columns.
 */
public final class NodeConditions {
    /** The maximum number of warnings that one command prints. */
    private static final int MAX_WARNINGS = 10;

    /** The maximum number of nodes that one warning names. */
    private static final int MAX_HOSTNAMES = 5;

    private NodeConditions() {}

    /** The condition on one line, with the time at which it began. */
    public static String describeWithStartTime(NodeCondition condition) {
        return Cells.oneLine(condition.text()) + " (since " + condition.since().truncatedTo(ChronoUnit.SECONDS) + ")";
    }

    /**
     * Returns the node's conditions, or none if the node is down, because they may be outdated. Omits DISK_LOW if
     * DISK_FULL is present.
     */
    public static List<NodeCondition> current(Node node) {
        return node.conditions().stream()
                .filter(_ -> node.status().state() != Node.State.DOWN)
                .filter(condition ->
                        condition.kind() != NodeCondition.Kind.DISK_LOW || !node.has(NodeCondition.Kind.DISK_FULL))
                .toList();
    }

    /** Returns one warning for each problem, even if several nodes report it, as when they use the same DNS servers. */
    public static List<String> warnings(List<Node> nodes) {
        var hostnames = new LinkedHashMap<String, List<String>>();
        nodes.stream()
                .sorted(Comparator.comparing(node -> node.description().hostname()))
                .forEach(node -> current(node)
                        .forEach(condition -> hostnames
                                .computeIfAbsent(Cells.oneLine(condition.text()), _ -> new ArrayList<>())
                                .add(Cells.oneLine(node.description().hostname()))));
        var warnings = new ArrayList<String>();
        hostnames.forEach((problem, names) -> warnings.add("WARNING: " + subject(names) + " a problem: " + problem));
        if (warnings.size() <= MAX_WARNINGS) {
            return warnings;
        }
        var truncated = new ArrayList<>(warnings.subList(0, MAX_WARNINGS));
        truncated.add("WARNING: nodes have " + (warnings.size() - MAX_WARNINGS)
                + " more problems; list them with: stackctl doctor");
        return truncated;
    }

    /**
     * Warns about the nodes that run tasks of these services. Also warns about a node with a full disk if that may be
     * why a task was not scheduled.
     */
    public static List<String> warnings(List<Node> nodes, List<ServiceState> services) {
        if (nodes.stream().allMatch(node -> node.conditions().isEmpty())) {
            return List.of();
        }
        var tasks = services.stream()
                .flatMap(service -> service.tasks().stream())
                .filter(Task::occupiesSlot)
                .toList();
        var nodesWithTasks = tasks.stream()
                .filter(Task::alive)
                .flatMap(task -> task.node().stream())
                .collect(Collectors.toSet());
        boolean mayHaveUnscheduledTasks = tasks.stream()
                        .anyMatch(task -> task.alive() && task.node().isEmpty())
                || services.stream().anyMatch(service -> service.spec().mode().onEachNode());
        return warnings(nodes.stream()
                .filter(node -> nodesWithTasks.contains(node.id())
                        || (mayHaveUnscheduledTasks && node.has(NodeCondition.Kind.DISK_FULL)))
                .toList());
    }

    private static String subject(List<String> hostnames) {
        if (hostnames.size() == 1) {
            return "node " + hostnames.getFirst() + " has";
        }
        int listed = Math.min(hostnames.size(), MAX_HOSTNAMES);
        return "nodes " + String.join(", ", hostnames.subList(0, listed))
                + (listed < hostnames.size() ? " and " + (hostnames.size() - listed) + " more" : "") + " have";
    }
}
