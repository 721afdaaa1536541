package io.stackctl.cli.listing;

import static io.stackctl.inspect.NodeDetails.host;

import io.stackctl.cli.client.Responses;
import io.stackctl.cluster.Node;
import io.stackctl.template.Value;
import io.stackctl.text.ByteSizes;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The output of {@code node inspect}. */
public final class NodeDetails {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSSSSSSS '+0000 utc'", Locale.ROOT);
    private static final long NANOS_PER_CPU = 1_000_000_000L;

    private NodeDetails() {}

    /** Returns the node in the Docker Engine API's format. {@code nodes} holds the cluster's nodes. */
    public static Value.Struct of(Node node, Responses.Nodes nodes) {
        var manager = node.role() == Node.Role.MANAGER
                ? Optional.of(new io.stackctl.inspect.NodeDetails.ManagerStatus(
                        node.id().value().equals(nodes.leader()), nodes.isReachable(node)))
                : Optional.<io.stackctl.inspect.NodeDetails.ManagerStatus>empty();
        return Shapes.NODE.of(io.stackctl.inspect.NodeDetails.of(node, manager, Optional.empty())
                .value());
    }

    /** Formats the node like Docker's {@code --pretty}. */
    public static String pretty(Node node, Responses.Nodes nodes) {
        var text = new StringBuilder();
        text.append("ID:\t\t\t").append(node.id()).append('\n');
        labels(text, "Labels:\n", node.labels());
        text.append("Hostname:              \t")
                .append(node.description().hostname())
                .append('\n');
        text.append("Joined at:             \t")
                .append(TIME.format(node.createdAt().atOffset(ZoneOffset.UTC)))
                .append('\n');
        text.append("Status:\n State:\t\t\t")
                .append(Cells.capitalize(node.status().state()))
                .append('\n');
        if (!node.status().message().isEmpty()) {
            text.append(" Message:              \t")
                    .append(OutOfSyncNodes.statusMessage(node))
                    .append('\n');
        }
        text.append(" Availability:         \t")
                .append(Cells.capitalize(node.availability()))
                .append('\n');
        text.append(" Address:\t\t").append(host(node.status().address())).append('\n');
        if (!node.conditions().isEmpty()) {
            text.append("Conditions:\n");
            node.conditions()
                    .forEach(condition -> text.append(" - ")
                            .append(NodeConditions.describeWithStartTime(condition))
                            .append('\n'));
        }
        if (node.role() == Node.Role.MANAGER) {
            text.append("Manager Status:\n Address:\t\t")
                    .append(node.status().address())
                    .append('\n');
            text.append(" Raft Status:\t\t")
                    .append(nodes.isReachable(node) ? "Reachable" : "Unreachable")
                    .append('\n');
            text.append(" Leader:\t\t")
                    .append(node.id().value().equals(nodes.leader()) ? "Yes" : "No")
                    .append('\n');
        }
        describe(text, node);
        return text.toString();
    }

    private static void describe(StringBuilder text, Node node) {
        Node.Description description = node.description();
        text.append("Platform:\n Operating System:\t")
                .append(description.platform().os())
                .append('\n');
        text.append(" Architecture:\t\t")
                .append(description.platform().architecture())
                .append('\n');
        text.append("Resources:\n CPUs:\t\t\t")
                .append(description.nanoCpus() / NANOS_PER_CPU)
                .append('\n');
        text.append(" Memory:\t\t")
                .append(ByteSizes.rounded(description.memoryBytes()))
                .append('\n');
        description
                .dataPath()
                .filter(path -> !path.ports().isEmpty())
                .ifPresent(path -> text.append("Published Ports:\tvia ")
                        .append(path.ports())
                        .append(node.bypassesFirewall() ? ", bypassing the host's firewall" : "")
                        .append('\n'));
        description.engine().ifPresent(engine -> {
            plugins(text, engine.plugins());
            text.append("Engine Version:\t\t").append(engine.version()).append('\n');
            labels(text, "Engine Labels:\n", engine.labels());
        });
    }

    private static void plugins(StringBuilder text, List<String> plugins) {
        var byType = new TreeMap<String, List<String>>();
        for (var plugin : plugins) {
            int slash = plugin.indexOf('/');
            byType.computeIfAbsent(slash < 0 ? "" : plugin.substring(0, slash), _ -> new ArrayList<>())
                    .add(plugin.substring(slash + 1));
        }
        if (!byType.isEmpty()) {
            text.append("Plugins:\n");
            byType.forEach((type, names) -> text.append(' ')
                    .append(type)
                    .append(":\t\t")
                    .append(String.join(", ", names))
                    .append('\n'));
        }
    }

    private static void labels(StringBuilder text, String title, SortedMap<String, String> labels) {
        if (labels.isEmpty()) {
            return;
        }
        text.append(title);
        for (Map.Entry<String, String> label : labels.entrySet()) {
            text.append(" - ").append(label.getKey());
            text.append(label.getValue().isEmpty() ? "" : "=" + label.getValue())
                    .append('\n');
        }
    }
}
