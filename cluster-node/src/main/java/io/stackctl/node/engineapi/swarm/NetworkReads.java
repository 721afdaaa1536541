package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.inspect.Fields;
import io.stackctl.inspect.NetworkDetails;
import io.stackctl.inspect.NetworkMembers;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.view.NetworkAssignment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lists and finds the cluster networks that this node knows: all of them on a manager, and only those assigned to the
 * node on a worker.
 */
final class NetworkReads {
    private static final String DANGLING = "dangling";
    private static final List<String> FILTER_KEYS =
            List.of("id", "name", "driver", "scope", Filters.LABEL, "type", DANGLING);

    private final NodeId self;
    private final Optional<ClusterState> state;
    private final List<Network> networks;

    private NetworkReads(NodeId self, Optional<ClusterState> state, Stream<Network> networks) {
        this.self = self;
        this.state = state;
        this.networks = networks.filter(network -> !network.removing())
                .sorted(Comparator.comparing(Network::name))
                .toList();
    }

    /**
     * Reads the networks. This works without quorum.
     *
     * @param wait how long a manager may wait for a quorum to confirm that its state is current
     */
    static NetworkReads of(Cluster cluster, Duration wait) throws InterruptedException {
        var node = cluster.self();
        var self = new NodeId(node.state() == LocalNode.State.ACTIVE ? node.id() : "none");
        var state = cluster.lastKnown(wait);
        return new NetworkReads(
                self,
                state,
                state.map(current -> current.networks().values())
                        .orElseGet(() -> cluster.assignedNetworks().stream().map(assigned -> network(assigned, self))));
    }

    /** Builds a network from a worker's assignment. The assignment has no creation time, so the epoch is used. */
    private static Network network(NetworkAssignment assigned, NodeId self) {
        return new Network(
                assigned.id(),
                Optional.empty(),
                assigned.spec(),
                Optional.of(assigned.subnet()),
                new TreeMap<>(Map.of(self, assigned.gateway())),
                Optional.empty(),
                Instant.EPOCH,
                false,
                assigned.tunnel().map(tunnel -> tunnel.vxlan()),
                new TreeMap<>(),
                assigned.ipv6(),
                false);
    }

    List<Network> all() {
        return networks;
    }

    /** Finds a network by its name or its full ID. */
    Optional<Network> findExact(String nameOrId) {
        return networks.stream()
                .filter(network ->
                        network.name().equals(nameOrId) || network.id().value().equals(nameOrId))
                .findFirst();
    }

    /** Returns empty if the cluster has no such network, in which case it may be one of the engine's. */
    Optional<Network> find(String nameOrId) throws ApiException {
        try {
            return Optional.of(ObjectResolver.resolve(
                    "network",
                    nameOrId,
                    networks::stream,
                    network -> network.id().value(),
                    Network::name));
        } catch (ApiException failure) {
            if (failure.isNotFound()) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /** Parses and validates the filters of a list request. */
    static Filters filters(ApiPath path) throws ApiException {
        var filters = Filters.of(path, FILTER_KEYS);
        if (filters.get(DANGLING).size() > 1) {
            throw ApiException.invalid("got more than one value for filter key \"dangling\"");
        }
        if (!filters.anyMatch(DANGLING, List.of("true", "1", "false", "0")::contains)) {
            throw ApiException.invalid(
                    "invalid value for filter 'dangling', must be \"true\" (or \"1\"), or \"false\" (or \"0\")");
        }
        for (var type : filters.get("type")) {
            if (!type.equals("builtin") && !type.equals("custom")) {
                throw ApiException.invalid("invalid filter: 'type'='" + type + "'");
            }
        }
        return filters;
    }

    /**
     * Whether the filters select by whether a network is in use. {@link #list} then needs the locally used networks
     * from the engine.
     */
    static boolean filtersByUse(Filters filters) {
        return filters.has(DANGLING);
    }

    /** {@code locallyUsed} holds the networks that containers on this node are attached to. */
    List<Fields> list(Filters filters, Set<NetworkId> locallyUsed) throws ApiException {
        var found = new ArrayList<Fields>();
        for (var network : networks) {
            if (filters.matches("id", network.id().value())
                    && filters.matches("name", network.name())
                    && filters.anyMatch("driver", network.spec().driver(), String::equals)
                    && filters.anyMatch("scope", "swarm", String::equals)
                    && filters.anyMatch("type", "custom", String::equals)
                    && filters.matchesExactLabels(Filters.LABEL, network.spec().labels())
                    && filters.anyMatch(
                            DANGLING,
                            wanted -> (wanted.equals("true") || wanted.equals("1")) != isUsed(network, locallyUsed))) {
                found.add(NetworkDetails.of(network, self));
            }
        }
        return found;
    }

    /** Whether a service, or a container on any node, uses the network. */
    boolean isUsed(Network network, Set<NetworkId> locallyUsed) {
        return locallyUsed.contains(network.id())
                || state.filter(current -> isUsed(network, current)).isPresent();
    }

    private static boolean isUsed(Network network, ClusterState state) {
        return state.services().values().anyMatch(service -> NetworkMembers.attached(state, service, network))
                || state.nodes()
                        .values()
                        .flatMap(node -> node.description().attached().stream())
                        .anyMatch(container -> container.network().equals(network.id()));
    }

    /** Renders a network without its containers. Only managers know its peers and services. */
    Fields inspect(Network network, boolean verbose) {
        var fields = NetworkDetails.of(network, self);
        state.ifPresent(current -> {
            if (!network.gateways().isEmpty()) {
                fields.put("Peers", NetworkMembers.peers(current, network));
            }
            if (verbose) {
                fields.put("Services", NetworkMembers.services(current, network));
            }
        });
        return fields;
    }
}
