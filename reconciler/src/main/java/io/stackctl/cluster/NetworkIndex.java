package io.stackctl.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Queries over a state's networks whose cost does not grow with their number. */
public final class NetworkIndex {
    /**
     * The index key of the networks that have address ranges for standalone containers. The keys for network names have
     * a prefix, so they cannot collide with it.
     */
    private static final String WITH_RANGES = "";

    static final TableIndex.Definition<Network> NETWORKS = new TableIndex.Definition<>(NetworkIndex::groups, _ -> 0);

    private NetworkIndex() {}

    /**
     * Returns the network with this name. A network that is being removed is ignored, because a new network may already
     * have the same name.
     */
    public static Optional<Network> named(ClusterState state, String name) {
        var named = state.networks().index().named(group(name)).iterator();
        return named.hasNext() ? Optional.of(named.next()) : Optional.empty();
    }

    /** The networks that standalone containers can attach to on some node, except those that are being removed. */
    public static Stream<Network> withRanges(ClusterState state) {
        return state.networks().index().named(WITH_RANGES).values();
    }

    private static List<String> groups(Network network) {
        if (network.removing()) {
            return List.of();
        }
        return network.ranges().isEmpty()
                ? List.of(group(network.name()))
                : List.of(group(network.name()), WITH_RANGES);
    }

    private static String group(String name) {
        return "name " + name;
    }
}
