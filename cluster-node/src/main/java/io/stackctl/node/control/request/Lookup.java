package io.stackctl.node.control.request;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Matches;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NodesNamed;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Resolves a name or ID to a single object, with the precedence of {@link Matches}. */
public final class Lookup {
    private Lookup() {}

    public static Optional<Service> service(ClusterState state, String nameOrId) {
        return findOne(
                () -> state.services().values().filter(service -> !service.removing()),
                service -> service.id().value(),
                Service::name,
                nameOrId);
    }

    public static Optional<Network> network(ClusterState state, String nameOrId) {
        return findOne(
                () -> state.networks().values().filter(network -> !network.removing()),
                network -> network.id().value(),
                Network::name,
                nameOrId);
    }

    /** Finds a service by its full name only. */
    public static Optional<Service> serviceByName(ClusterState state, String name) {
        return ServiceNames.of(state).find(name);
    }

    /** If several secrets have the name, returns the newest. The others are kept for services that still use them. */
    public static Optional<StoredSecret> secret(ClusterState state, String nameOrId) {
        return findOne(
                () -> state.secrets()
                        .values()
                        .sorted(Comparator.comparing(StoredSecret::createdAt).reversed()),
                secret -> secret.id().value(),
                StoredSecret::name,
                nameOrId);
    }

    /** If several configs have the name, returns the newest. */
    public static Optional<StoredConfig> config(ClusterState state, String nameOrId) {
        return findOne(
                () -> state.configs()
                        .values()
                        .sorted(Comparator.comparing(StoredConfig::createdAt).reversed()),
                config -> config.id().value(),
                StoredConfig::name,
                nameOrId);
    }

    public static NodesNamed nodes(ClusterState state, String nameOrId) {
        return NodesNamed.of(state.nodes().values().toList(), nameOrId);
    }

    private static <T> Optional<T> findOne(
            Supplier<Stream<T>> all, Function<T, String> id, Function<T, String> name, String nameOrId) {
        var found = Matches.of(nameOrId, all, id, name);
        boolean unambiguous = found.size() == 1
                || found.stream().anyMatch(item -> name.apply(item).equals(nameOrId));
        return unambiguous ? Optional.of(found.getFirst()) : Optional.empty();
    }
}
