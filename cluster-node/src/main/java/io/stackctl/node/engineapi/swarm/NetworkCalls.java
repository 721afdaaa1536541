package io.stackctl.node.engineapi.swarm;

import io.stackctl.inspect.Fields;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.docker.network.BackingNetwork;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import io.stackctl.wire.engine.NetworkReader;
import io.stackctl.wire.engine.RequestObject;
import io.stackctl.wire.engine.SpecException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Handles the network endpoints, combining the cluster's networks with the engine's. */
final class NetworkCalls implements SwarmEndpoints.Group {
    private static final String SWARM = "swarm";

    private final Cluster cluster;
    private final LocalEngine engine;

    private final Changes changes;

    private final NetworkResolver networks;

    NetworkCalls(Cluster cluster, Changes changes, LocalEngine engine, NetworkResolver networks) {
        this.networks = networks;
        this.cluster = cluster;
        this.changes = changes;
        this.engine = engine;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        if (path.isEmpty() || path.size() > 2 || !path.getFirst().equals("networks")) {
            return Optional.empty();
        }
        return switch (method) {
            case "GET" -> Optional.of(path.size() == 1 ? request -> list(request.path()) : this::inspect);
            case "POST" -> path.getLast().equals("create") ? Optional.of(this::create) : Optional.empty();
            case "DELETE" -> path.size() == 2 ? Optional.of(_ -> remove(path.getLast())) : Optional.empty();
            default -> Optional.empty();
        };
    }

    private boolean isActive() throws InterruptedException {
        return cluster.self().state() == LocalNode.State.ACTIVE;
    }

    /** Still lists the cluster's networks if the engine is down, and the engine's if the managers have no quorum. */
    private ApiResponse list(ApiPath path) throws ApiException, InterruptedException {
        var filters = NetworkReads.filters(path);
        boolean active = isActive();
        var all = new ArrayList<String>();
        try {
            for (var network : engine.networks(path.parameter("filters").orElse(""))) {
                if (active
                        ? NetworkResolver.isLocal(network)
                        : BackingNetwork.of(network).isEmpty()) {
                    all.add(network.toString());
                }
            }
        } catch (RuntimeFailure refused) {
            if (!refused.unreachable() || !active) {
                throw new ApiException(refused.unreachable() ? 503 : 400, refused.text());
            }
        }
        NetworkReads.of(cluster, ApiLimits.QUORUM_WAIT)
                .list(filters, NetworkReads.filtersByUse(filters) ? networks.locallyUsed() : Set.of())
                .forEach(network -> all.add(Json.compact(network.value())));
        return new ApiResponse.Buffered(200, Bodies.JSON_HEADERS, "[" + String.join(",", all) + "]\n");
    }

    private ApiResponse inspect(ApiRequest request) throws ApiException, InterruptedException {
        var name = request.path().segments().getLast();
        var scope = request.path().parameter("scope").orElse("");
        if (!isActive() || !(scope.isEmpty() || scope.equals(SWARM))) {
            return ApiResponse.Proxied.UNCHANGED;
        }
        var found = scope.isEmpty() ? networks.find(name) : networks.findInCluster(name);
        if (found.isPresent()) {
            return inspect(found.get(), StrictFlag.of(request.path(), "verbose"));
        }
        if (scope.equals(SWARM)) {
            return predefined(name).map(Bodies::of).orElseThrow(() -> ApiException.notFound("network", name));
        }
        return ApiResponse.Proxied.UNCHANGED;
    }

    /** As in Docker, the response lists only the containers on this node. */
    private ApiResponse inspect(NetworkResolver.FoundNetwork found, boolean verbose) {
        var json = Bodies.JSON.readValue(
                Json.compact(found.reads().inspect(found.network(), verbose).value()), ObjectNode.class);
        try {
            networks.backing(found.network().id())
                    .flatMap(backing -> networks.findInEngine(backing.engineId()))
                    .flatMap(network -> network.optional("Containers"))
                    .ifPresent(containers -> json.set("Containers", containers));
        } catch (RuntimeFailure down) {
            // Omit the containers. The rest of the response does not depend on the engine.
        }
        return new ApiResponse.Buffered(200, Bodies.JSON_HEADERS, json + "\n");
    }

    private ApiResponse create(ApiRequest request) throws ApiException, InterruptedException {
        var body = new RequestObject("NetworkCreateRequest", Bodies.read(request));
        try {
            if (!body.text("Driver").equals("overlay") && !body.text("Scope").equals(SWARM)) {
                return ApiResponse.Proxied.UNCHANGED;
            }
            // Fails with Docker's message on a worker and without quorum.
            var _ = cluster.state();
            if (body.flag("Ingress")) {
                throw ingressError();
            }
            var id = changes.createNetwork(NetworkReader.read(body));
            return Bodies.of(
                    201,
                    new Fields()
                            .text("Id", id)
                            .put("Warning", Value.of(String.join("; ", body.warnings())))
                            .value());
        } catch (SpecException invalid) {
            throw ApiException.of(invalid);
        }
    }

    private ApiException ingressError() throws InterruptedException {
        return NetworkReads.of(cluster, Duration.ZERO)
                .findExact(NetworkSpec.INGRESS)
                .map(network -> new ApiException(
                        409,
                        "rpc error: code = AlreadyExists desc = ingress network ("
                                + network.id().value() + ") is already present"))
                .orElseGet(() ->
                        ApiException.invalid("the ingress network is created automatically when a service needs it"));
    }

    private ApiResponse remove(String nameOrId) throws ApiException, InterruptedException {
        var found = networks.find(nameOrId);
        if (found.isEmpty()) {
            // Report success for a network that is already being removed: clients remove a stack's services first, and
            // its networks are removed with the last service.
            boolean removing = cluster.lastKnown(Duration.ZERO).stream()
                    .flatMap(state -> state.networks().values())
                    .anyMatch(network ->
                            network.removing() && network.id().value().equals(nameOrId));
            return removing ? Bodies.empty(204) : ApiResponse.Proxied.UNCHANGED;
        }
        // Fails with Docker's message on a worker and without quorum.
        var _ = cluster.state();
        var network = found.get().network();
        changes.removeNetwork(network.id().value(), StackLabel.of(network.spec().labels()));
        return Bodies.empty(204);
    }

    /** The engine's predefined networks, which services may also use. */
    private static Optional<Fields> predefined(String name) {
        return name.equals("bridge") || name.equals("host")
                ? Optional.of(new Fields()
                        .text("Name", name)
                        .text("Id", name)
                        .text("Scope", SWARM)
                        .text("Driver", name)
                        .put("Labels", Value.nothing()))
                : Optional.empty();
    }
}
