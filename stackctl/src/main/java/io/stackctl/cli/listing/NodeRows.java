package io.stackctl.cli.listing;

import io.stackctl.cli.client.Responses;
import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cluster.Node;
import io.stackctl.template.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Rows of {@code stackctl node ls}. */
public final class NodeRows {
    public static final Layout LAYOUT = Layout.of(
            "{{.ID}} {{if .Self}}*{{else}} {{end}}\t{{.Hostname}}\t{{.Status}}\t{{.Availability}}\t{{.ManagerStatus}}\t"
                    + "{{.EngineVersion}}",
            "{{.ID}}",
            """
            node_id: {{.ID}}
            hostname: {{.Hostname}}
            status: {{.Status}}
            availability: {{.Availability}}
            manager_status: {{.ManagerStatus}}
            """,
            "ID",
            "ID",
            "Self",
            "",
            "Hostname",
            "HOSTNAME",
            "Status",
            "STATUS",
            "Availability",
            "AVAILABILITY",
            "ManagerStatus",
            "MANAGER STATUS",
            "TLSStatus",
            "TLS STATUS",
            "EngineVersion",
            "ENGINE VERSION",
            "Conditions",
            "CONDITIONS",
            "Version",
            "VERSION");

    private NodeRows() {}

    /** Parses the {@code --filter} flags of this list. */
    public static Filters filters(List<String> flags) {
        var filters = Filters.parse(flags, "id", "label", "node.label", "membership", "name", "role");
        filters.requireOneOf("membership", List.of("accepted", "pending"));
        filters.requireOneOf("role", List.of("manager", "worker"));
        return filters;
    }

    public static List<Value.Struct> of(Responses.Nodes nodes, Filters filters) {
        return nodes.nodes().stream()
                .filter(node -> matches(node, filters))
                .sorted(Comparator.comparing((Node node) -> node.description().hostname(), NaturalOrder.COMPARATOR)
                        .thenComparing(Node::id))
                .map(node -> row(node, nodes))
                .toList();
    }

    private static boolean matches(Node node, Filters filters) {
        return filters.anyMatch("id", id -> node.id().value().startsWith(id))
                && filters.anyMatch(
                        "name", name -> node.description().hostname().startsWith(name))
                && filters.anyMatch(
                        "role",
                        role -> node.role().name().toLowerCase(Locale.ROOT).equals(role))
                && filters.anyMatch("membership", "accepted"::equals)
                && filters.allLabelsMatch("node.label", node.labels())
                && filters.allLabelsMatch(
                        "label",
                        node.description()
                                .engine()
                                .map(Node.Engine::labels)
                                .map(Map::copyOf)
                                .orElse(Map.of()));
    }

    private static Value.Struct row(Node node, Responses.Nodes nodes) {
        String id = node.id().value();
        return new RowBuilder()
                .put("ID", id)
                .put("Self", Value.of(id.equals(nodes.self())))
                .put("Hostname", node.description().hostname())
                .put("Status", Cells.capitalize(node.status().state()))
                .put("Availability", Cells.capitalize(node.availability()))
                .put("ManagerStatus", managerStatus(node, nodes))
                .put("TLSStatus", nodes.needingRotation().contains(id) ? "Needs Rotation" : "Ready")
                .put(
                        "EngineVersion",
                        node.description().engine().map(Node.Engine::version).orElse(""))
                .put(
                        "Conditions",
                        node.conditions().stream()
                                .map(condition -> condition.kind().label())
                                .collect(Collectors.joining(",")))
                .put("Version", node.description().version())
                .row();
    }

    private static String managerStatus(Node node, Responses.Nodes nodes) {
        return switch (node.role()) {
            case WORKER -> "";
            case MANAGER ->
                node.id().value().equals(nodes.leader())
                        ? "Leader"
                        : nodes.isReachable(node) ? "Reachable" : "Unreachable";
        };
    }
}
