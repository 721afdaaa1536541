package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.inspect.Fields;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import io.stackctl.template.Json;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/** Handles ping, version and info. Returns the engine's response, with this cluster in place of the engine's own swarm. */
final class SystemCalls implements SwarmEndpoints.Group {
    private final Cluster cluster;
    private final LocalEngine engine;

    SystemCalls(Cluster cluster, LocalEngine engine) {
        this.cluster = cluster;
        this.engine = engine;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        if (path.equals(List.of("_ping")) && (method.equals("GET") || method.equals("HEAD"))) {
            return Optional.of(this::ping);
        }
        if (path.equals(List.of("version")) && method.equals("GET")) {
            // Traefik requests the version before each poll, so this must also work while the engine is down.
            return Optional.of(_ -> new ApiResponse.Buffered(200, Bodies.JSON_HEADERS, engine.version() + "\n"));
        }
        return path.equals(List.of("info")) && method.equals("GET") ? Optional.of(_ -> info()) : Optional.empty();
    }

    /**
     * Clients read only the headers, and send no other request until the ping succeeds. It is handled here so that the
     * cluster stays accessible while the engine is down.
     */
    private ApiResponse ping(ApiRequest request) throws InterruptedException {
        var node = cluster.self();
        var roleSuffix = node.state() != LocalNode.State.ACTIVE ? "" : node.manager() ? "/manager" : "/worker";
        var headers = new TreeMap<>(engine.pingHeaders());
        headers.put("Swarm", SwarmReads.stateName(node) + roleSuffix);
        return new ApiResponse.Buffered(200, headers, request.method().equals("HEAD") ? "" : "OK");
    }

    private ApiResponse info() throws InterruptedException {
        var info = engineInfo();
        info.set("Swarm", Bodies.JSON.readTree(Json.compact(swarm().value())));
        return new ApiResponse.Buffered(200, Bodies.JSON_HEADERS, info + "\n");
    }

    /** Falls back to a warning while the engine is down, because the cluster can still be read and changed. */
    private ObjectNode engineInfo() {
        try {
            return engine.info();
        } catch (RuntimeFailure unreachable) {
            var info = Bodies.JSON.createObjectNode();
            info.putArray("Warnings").add("WARNING: " + unreachable.text());
            return info;
        }
    }

    private Fields swarm() throws InterruptedException {
        var node = cluster.self();
        if (!node.manager() || node.state() != LocalNode.State.ACTIVE) {
            return SwarmReads.swarmInfo(node, Optional.empty(), "");
        }
        Optional<ClusterState> state = Optional.empty();
        var problem = "";
        try {
            state = Optional.of(cluster.state());
        } catch (ApiException refused) {
            problem = String.valueOf(refused.getMessage());
        }
        return SwarmReads.swarmInfo(node, state, problem);
    }
}
