package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.NetworkId;
import io.stackctl.inspect.Fields;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.docker.network.BackingNetwork;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.template.Value;
import io.stackctl.view.NetworkAssignment;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Removes unused networks from the cluster and from the engine. The engine's own prune is not used, because it would
 * also remove the idle backing networks of cluster networks that remain.
 */
final class NetworkPrune implements SwarmEndpoints.Group {
    private static final String NOT_LABEL = "label!";
    private static final String UNTIL = "until";

    private final Cluster cluster;
    private final Changes changes;
    private final LocalEngine engine;
    private final NetworkResolver networks;

    /** The networks that a request's filters select. */
    private record Selection(Filters filters, Instant until) {
        boolean includes(SortedMap<String, String> labels, Instant created) {
            return filters.matchesExactLabels(Filters.LABEL, labels)
                    && !(filters.has(NOT_LABEL) && filters.matchesExactLabels(NOT_LABEL, labels))
                    && !created.isAfter(until);
        }
    }

    NetworkPrune(Cluster cluster, Changes changes, LocalEngine engine, NetworkResolver networks) {
        this.cluster = cluster;
        this.changes = changes;
        this.engine = engine;
        this.networks = networks;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        return method.equals("POST") && path.equals(List.of("networks", "prune"))
                ? Optional.of(this::prune)
                : Optional.empty();
    }

    private ApiResponse prune(ApiRequest request) throws ApiException, InterruptedException {
        var node = cluster.self();
        if (node.state() != LocalNode.State.ACTIVE) {
            return ApiResponse.Proxied.UNCHANGED;
        }
        var selection = selection(Filters.of(request.path(), List.of(Filters.LABEL, NOT_LABEL, UNTIL)));
        // Read the assigned networks before pruning: the agent removes the backing networks of the networks that are
        // pruned below.
        var assigned =
                cluster.assignedNetworks().stream().map(NetworkAssignment::id).collect(Collectors.toSet());
        var deleted = new ArrayList<String>();
        boolean quorum = node.manager() && hasQuorum();
        if (quorum) {
            deleted.addAll(pruneCluster(selection));
        }
        try {
            deleted.addAll(pruneEngine(selection, assigned));
        } catch (RuntimeFailure down) {
            if (!quorum) {
                throw new ApiException(503, down.text());
            }
        }
        return Bodies.of(new Fields().put("NetworksDeleted", deleted.isEmpty() ? Value.nothing() : Value.of(deleted)));
    }

    private static Selection selection(Filters filters) throws ApiException {
        var until = filters.get(UNTIL);
        if (until.size() > 1) {
            throw ApiException.invalid("more than one until filter specified");
        }
        return new Selection(
                filters,
                until.isEmpty()
                        ? Instant.MAX
                        : PruneTime.parse(until.getFirst(), Instant.now(), ZoneId.systemDefault()));
    }

    private boolean hasQuorum() throws InterruptedException {
        try {
            var _ = cluster.state();
            return true;
        } catch (ApiException noQuorum) {
            return false;
        }
    }

    /**
     * Skips networks that belong to a stack, because the stack may need them for a rollback. They are removed with the
     * stack.
     */
    private List<String> pruneCluster(Selection selection) throws InterruptedException {
        var reads = NetworkReads.of(cluster, Duration.ZERO);
        var locallyUsed = networks.locallyUsed();
        var deleted = new ArrayList<String>();
        for (var network : reads.all()) {
            if (network.stack().isEmpty()
                    && !network.name().equals(NetworkSpec.INGRESS)
                    && selection.includes(network.spec().labels(), network.createdAt())
                    && !reads.isUsed(network, locallyUsed)) {
                try {
                    changes.removeNetwork(network.id().value(), Optional.empty());
                    deleted.add(network.name());
                } catch (ApiException inUse) {
                    // A service attached to it in the meantime. Docker also skips networks that it cannot remove.
                }
            }
        }
        return deleted;
    }

    private List<String> pruneEngine(Selection selection, Set<NetworkId> assigned) throws RuntimeFailure {
        var deleted = new ArrayList<String>();
        for (var network : engine.networks("{\"dangling\":[\"true\"],\"scope\":[\"local\"]}")) {
            var created =
                    OffsetDateTime.parse(network.path("Created").asString("")).toInstant();
            if (!network.path("ConfigOnly").asBoolean(false)
                    && BackingNetwork.of(network)
                            .filter(backing -> assigned.contains(backing.network()))
                            .isEmpty()
                    && selection.includes(labels(network), created)) {
                try {
                    engine.removeNetwork(network.path("Id").asString(""));
                    deleted.add(network.path("Name").asString(""));
                } catch (RuntimeFailure inUse) {
                    // A container attached to it in the meantime.
                }
            }
        }
        return deleted;
    }

    private static SortedMap<String, String> labels(JsonNode network) {
        var labels = new TreeMap<String, String>();
        network.path("Labels")
                .properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asString("")));
        return labels;
    }
}
