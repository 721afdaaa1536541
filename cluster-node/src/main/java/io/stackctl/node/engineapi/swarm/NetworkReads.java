package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.inspect.Fields;
import io.stackctl.inspect.NetworkDetails;
import io.stackctl.node.engineapi.http.ApiPath;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists and inspects the cluster's networks. */
final class NetworkReads {
    /** The engine's filter keys. The engine has already rejected any others. */
    private static final List<String> KEYS =
            List.of("id", "name", "driver", "scope", Filters.LABEL, "type", "dangling");

    private final ClusterState state;

    NetworkReads(ClusterState state) {
        this.state = state;
    }

    private Stream<Network> all() {
        return state.networks().values().filter(network -> !network.removing());
    }

    /** Returns empty if the cluster has no such network, in which case it may be one of the engine's. */
    Optional<Network> find(String nameOrId) throws ApiException {
        try {
            return Optional.of(ObjectResolver.one(
                    "network", nameOrId, this::all, network -> network.id().value(), Network::name));
        } catch (ApiException none) {
            if (none.isNotFound()) {
                return Optional.empty();
            }
            throw none;
        }
    }

    List<Fields> list(ApiPath path) throws ApiException {
        var filters = Filters.of(path, KEYS);
        return all().filter(network -> fits(network, filters))
                .sorted(Comparator.comparing(Network::name))
                .map(NetworkDetails::of)
                .toList();
    }

    private boolean fits(Network network, Filters filters) {
        return filters.any("id", network.id().value(), String::contains)
                && filters.any("name", network.name(), String::contains)
                && filters.any("driver", network.spec().driver(), String::equals)
                && filters.any("scope", "swarm", String::equals)
                && filters.any("type", "custom", String::equals)
                && filters.labels(Filters.LABEL, network.spec().labels())
                && filters.any("dangling", wanted -> isTrue(wanted) != isUsed(network));
    }

    private static boolean isTrue(String text) {
        return text.equals("true") || text.equals("1");
    }

    private boolean isUsed(Network network) {
        return ServiceReads.all(state)
                .anyMatch(service -> state.spec(service).networks().stream()
                        .anyMatch(attached -> attached.network().equals(network.name())));
    }
}
