package io.stackctl.cli.listing;

import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.Task;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Warns about node conditions. The warnings are separate from the tables because scripts depend on their columns. */
public final class NodeConditions {
    /** The number of warnings that one command prints. */
    private static final int MAX_WARNINGS = 10;

    private NodeConditions() {}

    /** The condition on one line, with the time at which it began. */
    public static String describeWithStartTime(NodeCondition condition) {
        return Cells.oneLine(condition.text()) + " (since " + condition.since().truncatedTo(ChronoUnit.SECONDS) + ")";
    }

    /** The node's conditions, without those that may be outdated or that another one implies. */
    public static List<NodeCondition> current(Node node) {
        return node.conditions().stream()
                .filter(_ -> node.status().state() != Node.State.DOWN)
                .filter(condition ->
                        condition.kind() != NodeCondition.Kind.DISK_LOW || !node.has(NodeCondition.Kind.DISK_FULL))
                .toList();
    }

    public static List<String> warnings(List<Node> nodes) {
        var warnings = new ArrayList<String>();
        nodes.stream()
                .sorted(Comparator.comparing(node -> node.description().hostname()))
                .forEach(node -> current(node)
                        .forEach(condition -> warnings.add("WARNING: node "
                                + Cells.oneLine(node.description().hostname()) + " has a problem: "
                                + Cells.oneLine(condition.text()))));
        if (warnings.size() <= MAX_WARNINGS) {
            return warnings;
        }
        var truncated = new ArrayList<>(warnings.subList(0, MAX_WARNINGS));
        truncated.add("WARNING: nodes have " + (warnings.size() - MAX_WARNINGS)
                + " more problems; list them with: stackctl doctor");
        return truncated;
    }

    /**
     * Warns about the nodes that run tasks of these services. A node with a full disk also counts if it may be the
     * reason that a task is missing.
     */
    public static List<String> warnings(List<Node> nodes, List<ServiceState> services) {
        var tasks = services.stream()
                .flatMap(service -> service.tasks().stream())
                .filter(Task::staying)
                .toList();
        var used = tasks.stream()
                .filter(Task::alive)
                .flatMap(task -> task.node().stream())
                .collect(Collectors.toSet());
        boolean mayLackTasks = tasks.stream()
                        .anyMatch(task -> task.alive() && task.node().isEmpty())
                || services.stream().anyMatch(service -> service.spec().mode().onEachNode());
        return warnings(nodes.stream()
                .filter(node -> used.contains(node.id()) || (mayLackTasks && node.has(NodeCondition.Kind.DISK_FULL)))
                .toList());
    }
}
