package io.stackctl.inspect;

import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.SyncLag;
import io.stackctl.template.Value;
import java.util.Locale;
import java.util.Optional;

/** Renders a node in Engine API format. */
public final class NodeDetails {
    private NodeDetails() {}

    /** A manager's status as seen by the other managers. */
    public record ManagerStatus(boolean leader, boolean reachable) {}

    /**
     * Renders one node.
     *
     * @param manager absent for workers
     * @param trust the root certificate that the node's certificate chains to; absent for the CLI's own output, which
     *     then includes fields that the Engine API lacks
     */
    public static Fields of(Node node, Optional<ManagerStatus> manager, Optional<Fields> trust) {
        var fields = new Fields()
                .text("ID", node.id().value())
                .text("CreatedAt", node.createdAt().toString())
                .text("UpdatedAt", node.updatedAt().toString())
                .object(
                        "Spec",
                        new Fields()
                                .put("Labels", Value.of(node.labels()))
                                .text("Role", lower(node.role()))
                                .text("Availability", lower(node.availability())))
                .object("Description", description(node.description(), trust))
                .object(
                        "Status",
                        new Fields()
                                .text("State", lower(node.status().state()))
                                .text("Message", SyncLag.statusMessage(node))
                                .put("Addr", Value.of(host(node.status().address()))));
        manager.ifPresent(status -> fields.object(
                "ManagerStatus",
                new Fields()
                        .put("Leader", Value.of(status.leader()))
                        .text("Reachability", status.reachable() ? "reachable" : "unreachable")
                        .put("Addr", Value.of(node.status().address()))));
        if (trust.isEmpty()) {
            // Only for the CLI's output: Docker's tools do not know this field.
            fields.objects(
                    "Conditions",
                    node.conditions(),
                    condition -> new Fields()
                            .text("Kind", condition.kind().label())
                            .text("Message", condition.message())
                            .text("Since", condition.since().toString()));
        }
        return fields;
    }

    private static Fields description(Node.Description description, Optional<Fields> trust) {
        var engine = new Fields();
        description
                .engine()
                .filter(details -> trust.isEmpty() || !details.labels().isEmpty())
                .ifPresent(details -> engine.put("Labels", Value.of(details.labels())));
        description
                .engine()
                .ifPresent(details -> engine.put("EngineVersion", Value.of(details.version()))
                        .put(
                                "Plugins",
                                new Value.Items(details.plugins().stream()
                                        .map(NodeDetails::plugin)
                                        .toList())));
        var fields = new Fields()
                .put("Hostname", Value.of(description.hostname()))
                .object(
                        "Platform",
                        new Fields()
                                .put(
                                        "Architecture",
                                        Value.of(description.platform().architecture()))
                                .put("OS", Value.of(description.platform().os())))
                .object(
                        "Resources",
                        new Fields()
                                .put("NanoCPUs", Value.of(description.nanoCpus()))
                                .put("MemoryBytes", Value.of(description.memoryBytes())))
                .object("Engine", engine);
        trust.ifPresent(root -> fields.object("TLSInfo", root));
        if (trust.isEmpty()) {
            // Only for the CLI's output: Docker's tools do not know this field.
            fields.text("PublishedPorts", description.dataPath().map(DataPath::ports));
        }
        return fields;
    }

    private static Value plugin(String typeAndName) {
        int slash = typeAndName.indexOf('/');
        return new Fields()
                .put("Type", Value.of(slash < 0 ? "" : typeAndName.substring(0, slash)))
                .put("Name", Value.of(typeAndName.substring(slash + 1)))
                .value();
    }

    /** The host part of HOST:PORT. An IPv6 address is returned without brackets. */
    public static String host(String address) {
        int colon = address.lastIndexOf(':');
        var host = colon < 0 || address.endsWith("]") ? address : address.substring(0, colon);
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
