package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.NetworkId;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.docker.network.BackingNetwork;
import io.stackctl.spec.NetworkSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Replaces the engine's IDs and names of backing networks with the cluster's, so that clients see only one of each. */
final class NetworkTranslation {
    private final List<Pair> pairs;

    /** A backing network with the spec of its cluster network. */
    record Pair(BackingNetwork backing, NetworkSpec spec) {
        String id() {
            return backing.network().value();
        }
    }

    NetworkTranslation(List<Pair> pairs) {
        this.pairs = List.copyOf(pairs);
    }

    /** Reads the networks of this node. Needs neither a manager nor a quorum. */
    static NetworkTranslation of(Cluster cluster, LocalEngine engine) throws RuntimeFailure {
        var specs = new HashMap<NetworkId, NetworkSpec>();
        cluster.assignedNetworks().forEach(network -> specs.put(network.id(), network.spec()));
        var pairs = new ArrayList<Pair>();
        for (var backing : specs.isEmpty() ? List.<BackingNetwork>of() : engine.backingNetworks()) {
            Optional.ofNullable(specs.get(backing.network())).ifPresent(spec -> pairs.add(new Pair(backing, spec)));
        }
        return new NetworkTranslation(pairs);
    }

    List<Pair> pairs() {
        return pairs;
    }

    /** Edits a container of a list or inspect response. */
    void edit(ObjectNode container) {
        if (container.path("HostConfig") instanceof ObjectNode host) {
            var mode = host.path("NetworkMode").asString("");
            pairs.stream()
                    .filter(pair -> pair.backing().engineId().equals(mode))
                    .forEach(pair -> host.put("NetworkMode", pair.id()));
            findByEngineName(mode)
                    .ifPresent(pair -> host.put("NetworkMode", pair.spec().name()));
        }
        if (container.path("NetworkSettings").path("Networks") instanceof ObjectNode networks) {
            var renamed = new LinkedHashMap<String, JsonNode>();
            for (var entry : networks.properties()) {
                var pair = findByEngineName(entry.getKey());
                // A container that never started has no network IDs yet.
                if (pair.isPresent()
                        && entry.getValue() instanceof ObjectNode endpoint
                        && !endpoint.path("NetworkID").asString("").isEmpty()) {
                    endpoint.put("NetworkID", pair.get().id());
                }
                // The container may also be on a local network with the cluster network's name.
                var name = pair.map(found -> found.spec().name()).filter(wanted -> !networks.has(wanted));
                renamed.put(name.orElse(entry.getKey()), entry.getValue());
            }
            networks.removeAll().setAll(renamed);
        }
    }

    private Optional<Pair> findByEngineName(String engineName) {
        return pairs.stream()
                .filter(pair -> pair.backing().engineName().equals(engineName))
                .findFirst();
    }

    /** Translates the values of a container list's {@code network} filter, each a name or an ID prefix. */
    List<String> filterValues(List<String> values) {
        var engineNames = pairs.stream()
                .filter(pair -> values.stream()
                        .anyMatch(value ->
                                pair.spec().name().equals(value) || pair.id().startsWith(value)))
                .map(pair -> pair.backing().engineName());
        return Stream.concat(values.stream(), engineNames).distinct().toList();
    }
}
