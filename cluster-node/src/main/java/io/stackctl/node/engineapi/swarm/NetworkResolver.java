package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.docker.network.BackingNetwork;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Decides whether a client's network reference means a cluster network or one of the engine's own. */
final class NetworkResolver {
    private final Cluster cluster;
    private final LocalEngine engine;

    /** A cluster network, with the {@link NetworkReads} snapshot that it was found in. */
    record FoundNetwork(NetworkReads reads, Network network) {}

    NetworkResolver(Cluster cluster, LocalEngine engine) {
        this.cluster = cluster;
        this.engine = engine;
    }

    /**
     * Returns empty if the engine should handle the reference. A lookup of one of the engine's own networks never waits
     * for a quorum.
     */
    Optional<FoundNetwork> find(String nameOrId) throws ApiException, InterruptedException {
        var known = NetworkReads.of(cluster, Duration.ZERO).findExact(nameOrId).isPresent();
        var inEngine = known ? Optional.<JsonNode>empty() : findInEngine(nameOrId);
        if (inEngine.filter(NetworkResolver::isLocal).isPresent()) {
            return Optional.empty();
        }
        return findInCluster(inEngine.flatMap(BackingNetwork::of)
                .map(backing -> backing.network().value())
                .orElse(nameOrId));
    }

    /** Ignores the engine's networks. */
    Optional<FoundNetwork> findInCluster(String nameOrId) throws ApiException, InterruptedException {
        var reads = NetworkReads.of(cluster, ApiLimits.QUORUM_WAIT);
        return reads.find(nameOrId).map(network -> new FoundNetwork(reads, network));
    }

    /** Returns the engine's description of a network; empty also while the engine is down. */
    Optional<JsonNode> findInEngine(String nameOrId) {
        try {
            return engine.network(nameOrId);
        } catch (RuntimeFailure unknown) {
            return Optional.empty();
        }
    }

    /**
     * Whether an engine network is unrelated to any cluster. Swarm-scoped networks do not count: during a migration
     * from Docker Swarm, the engine's own swarm has networks with the same names as this cluster's.
     */
    static boolean isLocal(JsonNode network) {
        return BackingNetwork.of(network).isEmpty()
                && !network.path("Scope").asString("").equals("swarm");
    }

    /** Returns empty if the network does not exist on this node. */
    Optional<BackingNetwork> backing(NetworkId id) throws RuntimeFailure {
        return engine.backingNetworks().stream()
                .filter(backing -> backing.network().equals(id))
                .findFirst();
    }

    /** Returns the cluster networks that running containers on this node are attached to. */
    Set<NetworkId> locallyUsed() {
        try {
            return engine.networks("{\"dangling\":[\"false\"]}").stream()
                    .flatMap(network -> BackingNetwork.of(network).stream())
                    .map(BackingNetwork::network)
                    .collect(Collectors.toSet());
        } catch (RuntimeFailure down) {
            return Set.of();
        }
    }
}
