package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.inspect.Fields;
import io.stackctl.inspect.NodeDetails;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.template.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/** Lists and inspects nodes. */
final class NodeReads {
    private static final List<String> FILTER_KEYS =
            List.of("id", "name", "role", "membership", Filters.LABEL, "node.label");

    private final ClusterState state;
    private final Managers managers;
    private final Optional<Fields> trust;

    NodeReads(ClusterState state, Managers managers) {
        this.state = state;
        this.managers = managers;
        this.trust = state.trust().map(TrustRoot::of);
    }

    static Node find(ClusterState state, String nameOrId) throws ApiException {
        return ObjectResolver.resolve(
                "node",
                nameOrId,
                () -> state.nodes().values(),
                node -> node.id().value(),
                node -> node.description().hostname());
    }

    List<Fields> list(ApiPath path) throws ApiException {
        var requested = Filters.of(path, FILTER_KEYS);
        var filters = requested
                .with("role", requested.enumValues("role", List.of("manager", "worker")))
                .with("membership", requested.enumValues("membership", List.of("accepted", "pending")));
        return state.nodes()
                .values()
                .filter(node -> matches(node, filters))
                .sorted(Comparator.comparing(node -> node.description().hostname()))
                .map(this::render)
                .toList();
    }

    private static boolean matches(Node node, Filters filters) {
        SortedMap<String, String> engine =
                node.description().engine().map(Node.Engine::labels).orElseGet(io.stackctl.spec.Immutable::emptyMap);
        return filters.anyMatch("id", node.id().value(), String::startsWith)
                && filters.anyMatch("name", node.description().hostname(), String::startsWith)
                && filters.anyMatch("role", node.role().name().toLowerCase(Locale.ROOT), String::equals)
                && filters.anyMatch("membership", "accepted", String::equals)
                && filters.matchesLabels(Filters.LABEL, engine)
                && filters.matchesLabels("node.label", node.labels());
    }

    Fields render(Node node) {
        return NodeDetails.of(node, managers.status(node), trust)
                .object("Version", new Fields().put("Index", Value.of(SpecHashVersion.of(node))));
    }
}
