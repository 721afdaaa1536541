package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.inspect.Fields;
import io.stackctl.inspect.NetworkDetails;
import io.stackctl.node.docker.LocalEngine;
import io.stackctl.node.docker.RuntimeFailure;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Handles the network endpoints, combining the cluster's networks with the engine's. */
final class NetworkCalls implements SwarmEndpoints.Group {
    private static final String SWARM = "swarm";

    private final Cluster cluster;
    private final LocalEngine engine;

    private final Changes changes;

    NetworkCalls(Cluster cluster, Changes changes, LocalEngine engine) {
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

    private boolean managing() throws InterruptedException {
        var node = cluster.self();
        return node.manager() && node.state() == LocalNode.State.ACTIVE;
    }

    /**
     * The engine gets the filters first, because it supports more of them and reports invalid filters. During a
     * migration, the engine's own swarm has networks with the same names, which do not belong to this cluster.
     */
    private ApiResponse list(ApiPath path) throws ApiException, InterruptedException {
        var all = new ArrayList<String>();
        try {
            for (var network : engine.networks(path.parameter("filters").orElse(""))) {
                if (!managing() || !network.path("Scope").asString("").equals(SWARM)) {
                    all.add(network.toString());
                }
            }
        } catch (RuntimeFailure refused) {
            if (!refused.unreachable() || !managing()) {
                throw new ApiException(refused.unreachable() ? 503 : 400, refused.text());
            }
        }
        if (managing()) {
            new NetworkReads(cluster.state()).list(path).forEach(network -> all.add(Json.compact(network.value())));
        }
        return new ApiResponse.Whole(200, Bodies.TYPE, "[" + String.join(",", all) + "]\n");
    }

    private ApiResponse inspect(ApiRequest request) throws ApiException, InterruptedException {
        var name = request.path().segments().getLast();
        var scope = request.path().parameter("scope").orElse("");
        if (!managing() || !(scope.isEmpty() || scope.equals(SWARM))) {
            return ApiResponse.OfEngine.AS_IT_IS;
        }
        var network = new NetworkReads(cluster.state()).find(name);
        if (network.isPresent()) {
            return Bodies.of(NetworkDetails.of(network.get()));
        }
        if (scope.equals(SWARM)) {
            return predefined(name).map(Bodies::of).orElseThrow(() -> ApiException.notFound("network", name));
        }
        return ApiResponse.OfEngine.AS_IT_IS;
    }

    private ApiResponse create(ApiRequest request) throws ApiException, InterruptedException {
        var body = new RequestObject("NetworkCreateRequest", Bodies.read(request));
        try {
            if (!body.text("Driver").equals("overlay") && !body.text("Scope").equals(SWARM)) {
                return ApiResponse.OfEngine.AS_IT_IS;
            }
            var state = cluster.state();
            if (body.flag("Ingress")) {
                throw ingress(state);
            }
            var id = changes.createNetwork(NetworkReader.read(body));
            return Bodies.of(
                    201,
                    new Fields().text("Id", id).put("Warning", Value.of("")).value());
        } catch (SpecException wrong) {
            throw ApiException.of(wrong);
        }
    }

    private static ApiException ingress(ClusterState state) throws ApiException {
        return new NetworkReads(state)
                .find(NetworkSpec.INGRESS)
                .map(network -> new ApiException(
                        409,
                        "rpc error: code = AlreadyExists desc = ingress network ("
                                + network.id().value() + ") is already present"))
                .orElseGet(() ->
                        ApiException.invalid("the ingress network is created automatically when a service needs it"));
    }

    private ApiResponse remove(String nameOrId) throws ApiException, InterruptedException {
        if (managing()
                && cluster.state()
                        .networks()
                        .get(new NetworkId(nameOrId))
                        .filter(Network::removing)
                        .isPresent()) {
            // Clients remove a stack's services first, and its networks are removed with the last service.
            return Bodies.nothing(204);
        }
        var network = managing() ? new NetworkReads(cluster.state()).find(nameOrId) : Optional.<Network>empty();
        if (network.isEmpty()) {
            return ApiResponse.OfEngine.AS_IT_IS;
        }
        changes.removeNetwork(
                network.get().id().value(), StackLabel.of(network.get().spec().labels()));
        return Bodies.nothing(204);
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
