package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.BackupPauses;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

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
                ? Optional.of(request -> read(request.path()))
                : Optional.empty();
    }

    /** A request that fails is forwarded unchanged, so that the client gets the engine's own error. */
    private ApiResponse read(ApiPath path) {
        try {
            var networks = NetworkTranslation.of(cluster, engine);
            if (networks.mappings().isEmpty() && pauses.isEmpty()) {
                return ApiResponse.Proxied.UNCHANGED;
            }
            var query = new TreeMap<String, String>();
            path.query()
                    .keySet()
                    .forEach(name -> query.put(name, path.parameter(name).orElse("")));
            var filters = Filters.parseAnyKeys(path);
            var mask = new PauseMask(pauses, engine, List.copyOf(filters.get(HEALTH)), System.nanoTime());
            if (filters.has(NETWORK)) {
                filters = filters.with(NETWORK, networks.filterValues(filters.get(NETWORK)));
                query.put("filters", filters.json());
            }
            if (filters.has(HEALTH)) {
                query.put(
                        "filters",
                        filters.with(HEALTH, mask.engineHealthFilter()).json());
            }
            var containers = String.join(",", engine.getAndEdit(path.version(), path.segments(), query, container -> {
                networks.translateContainer(container);
                mask.apply(container);
            }));
            return new ApiResponse.Buffered(
                    200,
                    Bodies.JSON_HEADERS,
                    path.segments().size() == 2 ? "[" + containers + "]\n" : containers + "\n");
        } catch (RuntimeFailure | ApiException failed) {
            return ApiResponse.Proxied.UNCHANGED;
        }
    }
}
