package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.http.Endpoints;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Routes requests to the handlers that serve them from the cluster state. A request with an API version that the engine
 * does not support is forwarded, so that the engine rejects it with its own message.
 */
public final class SwarmEndpoints implements Endpoints {
    private final LocalEngine engine;
    private final List<Group> groups;

    /** A group of related endpoints. */
    interface Group {
        /** Returns empty if the request does not belong to this group. */
        Optional<Call> find(String method, List<String> path);
    }

    /** Handles one kind of request. */
    interface Call {
        ApiResponse handle(ApiRequest request) throws ApiException, InterruptedException;
    }

    public SwarmEndpoints(Cluster cluster, Changes changes, SwarmChanges swarm, Logs logs, LocalEngine engine) {
        this.engine = engine;
        var networks = new NetworkResolver(cluster, engine);
        this.groups = List.of(
                new ObjectCalls(cluster),
                new SystemCalls(cluster, engine),
                new NetworkCalls(cluster, changes, engine, networks),
                new NetworkPrune(cluster, changes, engine, networks),
                new ContainerCalls(networks),
                new ContainerReads(cluster, engine),
                new ServiceWrites(cluster, changes),
                new ContentWrites(cluster, changes),
                new NodeWrites(cluster, changes),
                new SwarmCalls(cluster, swarm),
                new LogCalls(cluster, logs),
                new EventCalls(cluster, engine));
    }

    @Override
    public Optional<Endpoint> find(String method, ApiPath path) {
        if (path.segments().contains("")) {
            // Not a swarm endpoint; let the engine report the error.
            return Optional.empty();
        }
        return groups.stream()
                .flatMap(group -> group.find(method, path.segments()).stream())
                .findFirst()
                .map(call -> request -> handle(call, request));
    }

    private ApiResponse handle(Call call, ApiRequest request) throws InterruptedException {
        try {
            var version = request.path().version();
            if (version.isPresent() && !engine.supports(version.get())) {
                return ApiResponse.OfEngine.AS_IT_IS;
            }
        } catch (RuntimeFailure unreachable) {
            // The swarm endpoints do not depend on the engine.
        }
        try {
            return signed(call.handle(request));
        } catch (ApiException refused) {
            return signed(refused.toResponse());
        }
    }

    private ApiResponse signed(ApiResponse response) {
        return switch (response) {
            case ApiResponse.Whole(var status, var headers, var body) ->
                new ApiResponse.Whole(status, signed(headers), body);
            case ApiResponse.Flow(var status, var headers, var source) ->
                new ApiResponse.Flow(status, signed(headers), source);
            case ApiResponse.OfEngine ofEngine -> ofEngine;
        };
    }

    /** Adds the headers that the engine sets on every response. The response's own headers take precedence. */
    private Map<String, String> signed(Map<String, String> headers) {
        var all = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        all.put("Docker-Experimental", "false");
        all.put("Ostype", "linux");
        all.put("Server", "stackctl (linux)");
        all.put("Api-Version", engine.apiVersion());
        all.putAll(headers);
        return all;
    }
}
