package io.stackctl.inspect;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.spec.FileReference;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Indexes the objects of a cluster state by the names that specs use. */
public final class StateObjects implements KnownObjects {
    private final ClusterState state;
    private final SortedMap<String, Network> networks = new TreeMap<>();
    private final SortedMap<String, String> secrets = new TreeMap<>();
    private final SortedMap<String, String> configs = new TreeMap<>();

    public StateObjects(ClusterState state) {
        this.state = state;
        state.networks()
                .values()
                .filter(network -> !network.removing())
                .forEach(network -> networks.put(network.name(), network));
        for (StoredSecret secret : state.secrets()) {
            secrets.put(
                    key(secret.name(), secret.version().value()), secret.id().value());
        }
        for (StoredConfig config : state.configs()) {
            configs.put(
                    key(config.name(), config.version().value()), config.id().value());
        }
    }

    private static String key(String name, String version) {
        return name + "/" + version;
    }

    private static Optional<String> id(SortedMap<String, String> ids, FileReference file) {
        return file.version().flatMap(version -> Optional.ofNullable(ids.get(key(file.name(), version.value()))));
    }

    @Override
    public Optional<Network> network(String name) {
        return Optional.ofNullable(networks.get(name));
    }

    @Override
    public Optional<Network> network(NetworkId id) {
        return state.networks().get(id);
    }

    @Override
    public Optional<String> secret(FileReference file) {
        return id(secrets, file);
    }

    @Override
    public Optional<String> config(FileReference file) {
        return id(configs, file);
    }
}
