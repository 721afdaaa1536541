package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.BackupPauses;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.engineapi.http.AmbiguousName;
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
    private final ProjectContainers projects;
    private final Successors successors = new Successors();

    /** A group of related endpoints. */
    interface Group {
        /** Returns empty if the request does not belong to this group. */
        Optional<Call> find(String method, List<String> path);
    }

    /** Handles one kind of request. */
    interface Call {
        ApiResponse handle(ApiRequest request) throws ApiException, InterruptedException;
    }

    public SwarmEndpoints(
            Cluster cluster, Changes changes, SwarmChanges swarm, Logs logs, LocalEngine engine, BackupPauses pauses) {
        this.engine = engine;
        var networks = new NetworkResolver(cluster, engine);
        this.projects = new ProjectContainers(cluster, changes, engine, successors);
        this.groups = List.of(
                projects,
                new ObjectCalls(cluster),
                new SystemCalls(cluster, engine),
                new NetworkCalls(cluster, changes, engine, networks),
                new NetworkPrune(cluster, changes, engine, networks),
                new ContainerCalls(networks, projects),
                new ContainerReads(cluster, engine, pauses),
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

    @Override
    public boolean hasSuccessor(String id) {
        return successors.of(id).isPresent();
    }

    @Override
    public Optional<String> containerName(String name) throws AmbiguousName, InterruptedException {
        return projects.resolve(name, NameUse.COMMAND);
    }

    private ApiResponse handle(Call call, ApiRequest request) throws InterruptedException {
        try {
            var version = request.path().version();
            if (version.isPresent() && !engine.supports(version.get())) {
                return ApiResponse.Proxied.UNCHANGED;
            }
        } catch (RuntimeFailure unreachable) {
            // Skip the version check: the swarm endpoints also work while the engine is down.
        }
        try {
            return withEngineHeaders(call.handle(request));
        } catch (ApiException refused) {
            return withEngineHeaders(refused.toResponse());
        }
    }

    private ApiResponse withEngineHeaders(ApiResponse response) {
        return switch (response) {
            case ApiResponse.Buffered(var status, var headers, var body) ->
                new ApiResponse.Buffered(status, withEngineHeaders(headers), body);
            case ApiResponse.Streamed(var status, var headers, var source) ->
                new ApiResponse.Streamed(status, withEngineHeaders(headers), source);
            case ApiResponse.Proxied proxied -> proxied;
        };
    }

    /** Adds the headers that the engine sets on every response. The response's own headers take precedence. */
    private Map<String, String> withEngineHeaders(Map<String, String> headers) {
        var merged = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        merged.put("Docker-Experimental", "false");
        merged.put("Ostype", "linux");
        merged.put("Server", "stackctl (linux)");
        merged.put("Api-Version", engine.apiVersion());
        merged.putAll(headers);
        return merged;
    }
}
