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

/**
 * Replaces the engine's IDs and names of backing networks with the cluster's, so that clients see one ID and one name
 * per network.
 */
final class NetworkTranslation {
    private final List<NetworkMapping> mappings;

    /** A backing network with the spec of its cluster network. */
    record NetworkMapping(BackingNetwork backing, NetworkSpec spec) {
        String id() {
            return backing.network().value();
        }
    }

    NetworkTranslation(List<NetworkMapping> mappings) {
        this.mappings = List.copyOf(mappings);
    }

    /** Reads the networks of this node. Needs neither a manager nor a quorum. */
    static NetworkTranslation of(Cluster cluster, LocalEngine engine) throws RuntimeFailure {
        var specs = new HashMap<NetworkId, NetworkSpec>();
        cluster.assignedNetworks().forEach(network -> specs.put(network.id(), network.spec()));
        var mappings = new ArrayList<NetworkMapping>();
        for (var backing : specs.isEmpty() ? List.<BackingNetwork>of() : engine.backingNetworks()) {
            Optional.ofNullable(specs.get(backing.network()))
                    .ifPresent(spec -> mappings.add(new NetworkMapping(backing, spec)));
        }
        return new NetworkTranslation(mappings);
    }

    List<NetworkMapping> mappings() {
        return mappings;
    }

    /** Rewrites the network IDs and names of one container in a list or inspect response. */
    void translateContainer(ObjectNode container) {
        if (container.path("HostConfig") instanceof ObjectNode host) {
            var mode = host.path("NetworkMode").asString("");
            mappings.stream()
                    .filter(mapping -> mapping.backing().engineId().equals(mode))
                    .forEach(mapping -> host.put("NetworkMode", mapping.id()));
            findByEngineName(mode)
                    .ifPresent(mapping -> host.put("NetworkMode", mapping.spec().name()));
        }
        if (container.path("NetworkSettings").path("Networks") instanceof ObjectNode networks) {
            var renamed = new LinkedHashMap<String, JsonNode>();
            for (var entry : networks.properties()) {
                var mapping = findByEngineName(entry.getKey());
                // A container that never started has no network IDs yet.
                if (mapping.isPresent()
                        && entry.getValue() instanceof ObjectNode endpoint
                        && !endpoint.path("NetworkID").asString("").isEmpty()) {
                    endpoint.put("NetworkID", mapping.get().id());
                }
                // Keep the engine's name if the container is also on a local network that has the cluster network's
                // name.
                var name = mapping.map(found -> found.spec().name()).filter(wanted -> !networks.has(wanted));
                renamed.put(name.orElse(entry.getKey()), entry.getValue());
            }
            networks.removeAll().setAll(renamed);
        }
    }

    private Optional<NetworkMapping> findByEngineName(String engineName) {
        return mappings.stream()
                .filter(mapping -> mapping.backing().engineName().equals(engineName))
                .findFirst();
    }

    /** Translates the values of a container list's {@code network} filter, each a name or an ID prefix. */
    List<String> filterValues(List<String> values) {
        var engineNames = mappings.stream()
                .filter(mapping -> values.stream()
                        .anyMatch(value -> mapping.spec().name().equals(value)
                                || mapping.id().startsWith(value)))
                .map(mapping -> mapping.backing().engineName());
        return Stream.concat(values.stream(), engineNames).distinct().toList();
    }
}
