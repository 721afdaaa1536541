package io.stackctl.node.engineapi.swarm;

import io.stackctl.inspect.DefaultValues;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import java.util.List;
import java.util.Optional;

/** Handles the list and inspect endpoints of services, tasks, nodes, secrets and configs. */
final class ObjectCalls implements SwarmEndpoints.Group {
    private final Cluster cluster;

    ObjectCalls(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        if (!method.equals("GET") || path.isEmpty() || path.size() > 2) {
            return Optional.empty();
        }
        return path.size() == 1 ? list(path.getFirst()) : inspect(path.getFirst(), path.getLast());
    }

    private Optional<Call> list(String kind) {
        return switch (kind) {
            case "services" ->
                Optional.of(request -> Bodies.of(new ServiceReads(cluster.state()).list(request.path())));
            case "tasks" ->
                Optional.of(request ->
                        Bodies.of(new TaskReads(cluster.state()).list(request.path(), TraefikView.appliesTo(request))));
            case "nodes" -> Optional.of(request -> Bodies.of(nodes().list(request.path())));
            case "secrets" ->
                Optional.of(request ->
                        Bodies.of(ContentReads.secrets(cluster.state()).list(request.path())));
            case "configs" ->
                Optional.of(request ->
                        Bodies.of(ContentReads.configs(cluster.state()).list(request.path())));
            default -> Optional.empty();
        };
    }

    private Optional<Call> inspect(String kind, String name) {
        return switch (kind) {
            case "services" -> Optional.of(request -> service(request, name));
            case "tasks" ->
                Optional.of(_ -> {
                    var state = cluster.state();
                    return Bodies.of(new TaskReads(state).render(TaskReads.find(state, name)));
                });
            case "nodes" ->
                Optional.of(_ -> {
                    var node = NodeReads.find(cluster.state(), name);
                    return Bodies.of(nodes().render(node));
                });
            case "secrets" ->
                Optional.of(_ -> Bodies.of(ContentReads.render(
                        ContentReads.secrets(cluster.state()).find(name))));
            case "configs" ->
                Optional.of(_ -> Bodies.of(ContentReads.render(
                        ContentReads.configs(cluster.state()).find(name))));
            default -> Optional.empty();
        };
    }

    private NodeReads nodes() throws ApiException, InterruptedException {
        return new NodeReads(cluster.state(), cluster.managers());
    }

    private ApiResponse service(ApiRequest request, String name) throws ApiException, InterruptedException {
        var defaults = StrictFlag.of(request.path(), "insertDefaults") ? DefaultValues.SHOWN : DefaultValues.LEFT_OUT;
        var state = cluster.state();
        return Bodies.of(new ServiceReads(state).render(ServiceReads.find(state, name), defaults));
    }
}
