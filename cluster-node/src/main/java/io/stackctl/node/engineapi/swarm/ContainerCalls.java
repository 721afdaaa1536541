package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Network;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.network.BackingNetwork;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import io.stackctl.wire.retry.Deadline;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Attaches standalone containers to cluster networks, which the engine knows by other IDs and names.
 *
 * <p>The engine's embedded DNS resolver only knows other standalone containers. It forwards other queries from the
 * host's network namespace, which hides the querying container, unless the container has its own DNS server. New
 * containers on a cluster network are therefore given the node's DNS server.
 */
final class ContainerCalls implements SwarmEndpoints.Group {
    private static final String MODE = "NetworkMode";

    private final NetworkResolver networks;
    private final ProjectContainers projects;

    ContainerCalls(NetworkResolver networks, ProjectContainers projects) {
        this.projects = projects;
        this.networks = networks;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        if (!method.equals("POST")) {
            return Optional.empty();
        }
        if (path.equals(List.of("containers", "create"))) {
            return Optional.of(this::create);
        }
        return path.size() == 3
                        && path.getFirst().equals("networks")
                        && List.of("connect", "disconnect").contains(path.getLast())
                ? Optional.of(this::connect)
                : Optional.empty();
    }

    /** Returns empty for an invalid body. Such a request is forwarded, because the engine reports its errors best. */
    private static Optional<JsonNode> body(ApiRequest request) {
        try {
            var body = Bodies.read(request);
            Bodies.normalizeNames(body, "HostConfig", "NetworkingConfig", "EndpointConfig");
            Bodies.normalizeNames(body.path("HostConfig"), MODE, "Dns");
            Bodies.normalizeNames(body.path("NetworkingConfig"), "EndpointsConfig");
            return Optional.of(body);
        } catch (ApiException invalid) {
            return Optional.empty();
        }
    }

    private ApiResponse create(ApiRequest request) throws ApiException, InterruptedException {
        if (!(body(request).orElse(null) instanceof ObjectNode container)) {
            return ApiResponse.Proxied.UNCHANGED;
        }
        var backings = new TreeMap<String, BackingNetwork>();
        for (var reference : references(container)) {
            awaitAttachableBacking(reference).ifPresent(backing -> backings.put(reference, backing));
        }
        boolean renamed = ContainerReferences.translate(
                container.path("HostConfig"), name -> projects.resolve(name, NameUse.SHARING));
        if (backings.isEmpty() && !renamed) {
            return ApiResponse.Proxied.UNCHANGED;
        }
        backings.forEach((reference, backing) -> translate(container, reference, backing));
        if (container.path("HostConfig") instanceof ObjectNode host
                && host.path("Dns").isEmpty()) {
            backings.values().stream()
                    .flatMap(backing -> backing.gateway().stream())
                    .findFirst()
                    .ifPresent(gateway -> host.putArray("Dns").add(gateway));
        }
        return new ApiResponse.Proxied(Optional.of(container.toString()));
    }

    /** Returns the container's networks, as the client named them. */
    private static Iterable<String> references(JsonNode container) {
        var references = new TreeSet<>(
                container.path("NetworkingConfig").path("EndpointsConfig").propertyNames());
        references.add(container.path("HostConfig").path(MODE).asString(""));
        // Skip the engine's predefined networks and other containers' namespaces.
        references.removeIf(name -> name.isEmpty()
                || name.contains(":")
                || List.of("default", "bridge", "host", "none").contains(name));
        return references;
    }

    private static void translate(JsonNode container, String reference, BackingNetwork backing) {
        if (container.path("HostConfig") instanceof ObjectNode host
                && host.path(MODE).asString("").equals(reference)) {
            host.put(MODE, backing.engineName());
        }
        if (container.path("NetworkingConfig").path("EndpointsConfig") instanceof ObjectNode endpoints
                && endpoints.has(reference)) {
            var endpoint = endpoints.remove(reference);
            removeNetworkId(endpoint);
            endpoints.set(backing.engineName(), endpoint);
        }
    }

    /**
     * Tools that recreate a container send back the cluster network ID from its inspect output. The engine would prefer
     * that ID to the name but does not know it, so it is removed.
     */
    private static void removeNetworkId(JsonNode endpoint) {
        if (endpoint instanceof ObjectNode settings) {
            Bodies.normalizeNames(settings, "NetworkID");
            settings.remove("NetworkID");
        }
    }

    private ApiResponse connect(ApiRequest request) throws ApiException, InterruptedException {
        var path = request.path();
        var reference = path.segments().get(1);
        var action = path.segments().getLast();
        var backing = action.equals("connect") ? awaitAttachableBacking(reference) : existingBacking(reference);
        if (backing.isEmpty()) {
            return ApiResponse.Proxied.UNCHANGED;
        }
        var body = body(request);
        body.ifPresent(json -> removeNetworkId(json.path("EndpointConfig")));
        var target = path.version().map(version -> "/v" + version).orElse("") + "/networks/"
                + backing.get().engineId() + "/" + action;
        return new ApiResponse.Proxied(body.map(JsonNode::toString), Optional.of(target));
    }

    /** As in Docker, a local network takes precedence over a cluster network with the same name. */
    private Optional<Network> clusterNetwork(String reference) throws ApiException, InterruptedException {
        var local = networks.findInEngine(reference)
                .filter(network -> BackingNetwork.of(network).isEmpty()
                        && network.path("Name").asString("").equals(reference));
        return local.isPresent()
                ? Optional.empty()
                : networks.find(reference).map(NetworkResolver.FoundNetwork::network);
    }

    private Optional<BackingNetwork> existingBacking(String reference) throws ApiException, InterruptedException {
        var network = clusterNetwork(reference);
        try {
            return network.isEmpty()
                    ? Optional.empty()
                    : networks.backing(network.get().id());
        } catch (RuntimeFailure down) {
            return Optional.empty();
        }
    }

    /** Returns empty if the engine should handle the reference. Waits for a network that was only just created. */
    private Optional<BackingNetwork> awaitAttachableBacking(String reference)
            throws ApiException, InterruptedException {
        var network = clusterNetwork(reference);
        if (network.isEmpty()) {
            return Optional.empty();
        }
        if (!network.get().spec().attachable()) {
            throw new ApiException(
                    403,
                    "Could not attach to network " + reference + ": rpc error: code = PermissionDenied desc = network "
                            + reference + " not manually attachable");
        }
        var deadline = Deadline.after(ApiLimits.NETWORK_WAIT);
        try {
            while (true) {
                var backing = networks.backing(network.get().id());
                if (backing.isPresent()) {
                    return backing;
                }
                if (deadline.hasExpired()) {
                    throw new ApiException(
                            503,
                            "network " + network.get().name()
                                    + " has not been created on this node; see the log of stackd for the cause");
                }
                TimeUnit.NANOSECONDS.sleep(ApiLimits.NETWORK_POLL_INTERVAL.toNanos());
            }
        } catch (RuntimeFailure down) {
            return Optional.empty();
        }
    }
}
