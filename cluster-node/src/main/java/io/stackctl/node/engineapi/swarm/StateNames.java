package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.spec.ContentVersion;
import io.stackctl.wire.engine.IdResolver;
import java.util.Optional;

/** Resolves the IDs in a spec against a cluster state. */
record StateNames(ClusterState state) implements IdResolver {
    @Override
    public String network(String nameOrId) {
        return nameOrId.isEmpty()
                ? nameOrId
                : state.networks()
                        .get(new NetworkId(nameOrId))
                        .map(Network::name)
                        .orElse(nameOrId);
    }

    @Override
    public Optional<ContentVersion> secret(String id) {
        return id.isEmpty()
                ? Optional.empty()
                : state.secrets().get(new SecretId(id)).map(StoredSecret::version);
    }

    @Override
    public Optional<ContentVersion> config(String id) {
        return id.isEmpty()
                ? Optional.empty()
                : state.configs().get(new ConfigId(id)).map(StoredConfig::version);
    }
}
