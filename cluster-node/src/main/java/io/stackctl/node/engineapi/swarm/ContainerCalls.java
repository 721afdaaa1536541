package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.docker.LocalEngine;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles the creation of standalone containers. The engine's embedded DNS resolver only knows other standalone
 * containers. It forwards other queries from the host's network namespace, which hides the querying container, unless
 * the container has its own DNS server. Containers on a cluster network are therefore given the node's DNS server.
 */
final class ContainerCalls implements SwarmEndpoints.Group {
    private final LocalEngine engine;

    ContainerCalls(LocalEngine engine) {
        this.engine = engine;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        return method.equals("POST") && path.equals(List.of("containers", "create"))
                ? Optional.of(this::create)
                : Optional.empty();
    }

    /** Invalid requests are forwarded unchanged, because the engine reports their errors best. */
    private ApiResponse create(ApiRequest request) {
        try {
            var container = Bodies.read(request);
            if (container.path("HostConfig") instanceof ObjectNode host
                    && host.path("Dns").isEmpty()) {
                for (var network : networks(container)) {
                    var resolver = engine.resolver(network);
                    if (resolver.isPresent()) {
                        host.putArray("Dns").add(resolver.get());
                        return new ApiResponse.OfEngine(Optional.of(container.toString()));
                    }
                }
            }
            return ApiResponse.OfEngine.AS_IT_IS;
        } catch (ApiException | RuntimeFailure unclear) {
            return ApiResponse.OfEngine.AS_IT_IS;
        }
    }

    /** Returns the container's networks, as the client named them. */
    private static Iterable<String> networks(JsonNode container) {
        var networks = new TreeSet<String>();
        container
                .path("NetworkingConfig")
                .path("EndpointsConfig")
                .propertyNames()
                .forEach(networks::add);
        networks.add(container.path("HostConfig").path("NetworkMode").asString(""));
        // Skip the engine's predefined networks and other containers' namespaces.
        networks.removeIf(name -> name.isEmpty()
                || name.contains(":")
                || List.of("default", "bridge", "host", "none").contains(name));
        return networks;
    }
}
