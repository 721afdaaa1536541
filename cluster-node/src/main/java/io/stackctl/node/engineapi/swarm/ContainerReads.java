package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.BackupPauses;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists and inspects the engine's containers, with the cluster's IDs and names for their networks, and without the pauses of backups. */
final class ContainerReads implements SwarmEndpoints.Group {
    private static final String NETWORK = "network";
    private static final String HEALTH = "health";

    private final Cluster cluster;
    private final LocalEngine engine;
    private final BackupPauses pauses;

    ContainerReads(Cluster cluster, LocalEngine engine, BackupPauses pauses) {
        this.pauses = pauses;
        this.cluster = cluster;
        this.engine = engine;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        return method.equals("GET")
                        && (path.size() == 2 || path.size() == 3)
                        && path.getFirst().equals("containers")
                        && path.getLast().equals("json")
                ? Optional.of(request -> read(request))
                : Optional.empty();
    }

    /** A request that fails is forwarded unchanged, so that the client gets the engine's own error. */
    private ApiResponse read(ApiRequest request) throws ApiException {
        ApiPath path = request.path();
        Filters filters;
        try {
            filters = Filters.parseAnyKeys(path);
        } catch (ApiException invalid) {
            return ApiResponse.Proxied.UNCHANGED;
        }
        var tasks = TaskFilter.of(isList(path) ? filters.get(TaskFilter.KEY) : List.of());
        Set<String> hidden =
                isList(path) && TraefikView.appliesTo(request) ? new TraefikView(cluster).beginList() : Set.of();
        try {
            return read(path, filters.with(TaskFilter.KEY, List.of()), tasks, hidden);
        } catch (RuntimeFailure failed) {
            if (tasks.isPresent()) {
                // A forwarded request might succeed, and list tasks as plain containers.
                throw new ApiException(failed.kind() == RuntimeFailure.Kind.REFUSED ? 400 : 500, failed.text());
            }
            return ApiResponse.Proxied.UNCHANGED;
        }
    }

    private ApiResponse read(ApiPath path, Filters filters, Optional<TaskFilter> tasks, Set<String> hiddenTasks)
            throws RuntimeFailure {
        var networks = NetworkTranslation.of(cluster, engine);
        if (networks.mappings().isEmpty() && pauses.isEmpty() && tasks.isEmpty() && hiddenTasks.isEmpty()) {
            return ApiResponse.Proxied.UNCHANGED;
        }
        var query = new TreeMap<String, String>();
        path.query()
                .keySet()
                .forEach(name -> query.put(name, path.parameter(name).orElse("")));
        var mask = new PauseMask(pauses, engine, List.copyOf(filters.get(HEALTH)), System.nanoTime());
        var forEngine =
                filters.has(NETWORK) ? filters.with(NETWORK, networks.filterValues(filters.get(NETWORK))) : filters;
        if (filters.has(HEALTH)) {
            forEngine = forEngine.with(HEALTH, mask.engineHealthFilter());
        }
        query.replace("filters", forEngine.json());
        var limit = path.parameter("limit")
                .filter(text -> text.matches("[1-9]\\d{0,8}"))
                .map(Integer::valueOf);
        if (limit.isPresent() && (tasks.isPresent() || filters.has(HEALTH))) {
            // The limit applies after our own filtering. Any limit also selects stopped containers.
            query.remove("limit");
            query.put("all", "1");
        }
        var edited = engine.getAndEdit(path.version(), path.segments(), query, container -> {
            if ((tasks.isPresent() && !tasks.get().matches(container))
                    || hiddenTasks.contains(
                            container.path("Labels").path(Labels.TASK).asString(""))) {
                container.removeAll();
                return;
            }
            networks.translateContainer(container);
            mask.apply(container);
        });
        var containers = edited.stream().limit(limit.orElse(edited.size())).collect(Collectors.joining(","));
        return new ApiResponse.Buffered(
                200, Bodies.JSON_HEADERS, isList(path) ? "[" + containers + "]\n" : containers + "\n");
    }

    private static boolean isList(ApiPath path) {
        return path.segments().size() == 2;
    }
}
