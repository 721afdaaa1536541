package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Allocates the subnets of networks: the configured subnet, or the next free subnet from the cluster's address pools.
 */
final class Subnets {
    private static final int MAX_LISTED_NODES = 5;

    /**
     * The prefix length of attachable networks: room for 2,048 tasks, plus 32 standalone containers on each of 64
     * nodes.
     */
    private static final int ATTACHABLE_PREFIX = 20;

    private Subnets() {}

    /**
     * Allocates a subnet to each network that has none, if there is one that overlaps no other network and no host
     * address or route.
     */
    static void allocate(TickDraft draft) {
        // Collecting the ranges to avoid visits every network and node, so all new networks share the result.
        AddressSpace avoided = null;
        for (var network : draft.state().networks()) {
            if (network.subnet().isPresent()
                    || network.removing()
                    || !needsSubnet(network)
                    || !draft.reconciles(network.stack())) {
                continue;
            }
            var state = draft.state();
            if (avoided == null) {
                avoided = AddressSpace.ofNetworks(state).withNodes(state, true).withSurroundingSubnets(state);
            }
            Optional<Network> prepared = network.spec().ipv6().isPresent()
                    ? Ipv6Subnets.findFree(state, network).map(network::with)
                    : Optional.of(network);
            if (prepared.isPresent()) {
                allocate(draft, prepared.get(), avoided);
                draft.state()
                        .networks()
                        .get(network.id())
                        .flatMap(Network::subnet)
                        .ifPresent(avoided::markUsed);
            }
        }
    }

    private static void allocate(TickDraft draft, Network network, AddressSpace avoided) {
        var state = draft.state();
        var configured = network.spec().pools().stream().findFirst();
        if (configured.isPresent()) {
            configured
                    .filter(pool -> !AddressSpace.ofNetworks(state).overlaps(pool.subnet()))
                    .ifPresent(pool -> draft.put(new Change.PutNetwork(network.with(pool.subnet()))));
        } else if (network.spec().attachable() && largeSubnet(state).isPresent()) {
            draft.put(new Change.PutNetwork(network.with(largeSubnet(state).get())));
        } else {
            next(state.settings(), avoided)
                    .or(() -> next(state))
                    .ifPresent(subnet -> draft.put(
                            new Change.PutNetwork(network.with(subnet)),
                            new Change.PutSettings(state.settings().afterSubnet(subnet))));
        }
    }

    private static Optional<Subnet> next(ClusterState state) {
        return searchAvoidingNodes(state, true, taken -> next(state.settings(), taken))
                .or(() -> searchAvoidingNodes(state, false, taken -> next(state.settings(), taken)));
    }

    /**
     * Searches for a free subnet, at first avoiding the whole address range around each node's addresses. If that finds
     * nothing, avoids only the nodes' own addresses and routes, because an operator may have placed the pool inside
     * such a range.
     */
    private static Optional<Subnet> searchAvoidingNodes(
            ClusterState state, boolean includePoolWideRoutes, Function<AddressSpace, Optional<Subnet>> search) {
        return search.apply(AddressSpace.ofNetworks(state)
                        .withNodes(state, includePoolWideRoutes)
                        .withSurroundingSubnets(state))
                .or(() -> search.apply(AddressSpace.ofNetworks(state).withNodes(state, includePoolWideRoutes)));
    }

    /**
     * Returns a large subnet for an attachable network, in which every node gets its own range. Empty if no subnet of
     * that size is free, or if the configured subnet size is already at least as large.
     */
    private static Optional<Subnet> largeSubnet(ClusterState state) {
        return searchAvoidingNodes(state, true, taken -> largeSubnet(state, taken));
    }

    private static Optional<Subnet> largeSubnet(ClusterState state, AddressSpace taken) {
        return state.settings().poolPrefix() <= ATTACHABLE_PREFIX
                ? Optional.empty()
                : state.settings().addressPools().stream()
                        .filter(pool -> pool.prefix() <= ATTACHABLE_PREFIX)
                        .flatMap(pool -> LongStream.range(0, 1L << (ATTACHABLE_PREFIX - pool.prefix()))
                                .mapToObj(index -> new Subnet(
                                        pool.base().plus(index << (Integer.SIZE - ATTACHABLE_PREFIX)),
                                        ATTACHABLE_PREFIX)))
                        .filter(subnet -> !taken.overlaps(subnet))
                        .findFirst();
    }

    /** The reason that the network has no subnet. */
    static String waitReason(ClusterState state, Network network) {
        return network.spec().pools().stream()
                .findFirst()
                .flatMap(pool -> state.networks()
                        .values()
                        .filter(other ->
                                other.subnet().filter(pool.subnet()::overlaps).isPresent())
                        .findFirst()
                        .map(other -> pool.subnet() + " overlaps network " + other.name() + " ("
                                + other.subnet().orElseThrow() + ")"))
                .or(() -> network.spec()
                        .ipv6()
                        .flatMap(NetworkSpec.Ipv6Pool::subnet)
                        .flatMap(requested -> Ipv6Subnets.overlappingNetwork(state, requested)
                                .map(other -> requested + " overlaps network " + other.name() + " ("
                                        + other.ipv6().orElseThrow() + ")")))
                .orElseGet(() -> "all address pools of the cluster are in use" + nodeConflictHint(state));
    }

    /** Names the nodes whose own addresses and routes occupy the otherwise free subnets. */
    private static String nodeConflictHint(ClusterState state) {
        if (next(state.settings(), AddressSpace.ofNetworks(state)).isEmpty()) {
            return "";
        }
        var nodes = state.nodes()
                .values()
                .filter(node -> state.settings().addressPools().stream()
                        .anyMatch(pool -> node.description()
                                        .networks()
                                        .addressIn(pool)
                                        .isPresent()
                                || node.description().networks().routeInto(pool).isPresent()))
                .map(node -> node.description().hostname())
                .sorted()
                .limit(MAX_LISTED_NODES)
                .toList();
        return " by networks or by the addresses and routes of these nodes: " + String.join(", ", nodes)
                + "; specify a subnet for the network";
    }

    private static boolean needsSubnet(Network network) {
        return switch (network.spec().driver()) {
            case "host", "none", "null" -> false;
            default -> true;
        };
    }

    /** Returns the first free subnet after the last one allocated, wrapping around to the first pool. */
    static Optional<Subnet> next(ClusterSettings settings, AddressSpace taken) {
        Optional<Subnet> wrapped = Optional.empty();
        boolean pastCursor = settings.lastSubnet().isEmpty();
        for (var pool : settings.addressPools()) {
            int prefix = Math.max(pool.prefix(), settings.poolPrefix());
            long count = 1L << (prefix - pool.prefix());
            long size = 1L << (32 - prefix);
            for (long index = 0; index < count; index++) {
                var subnet = new Subnet(pool.base().plus(index * size), prefix);
                boolean beforeCursor = !pastCursor;
                pastCursor |= settings.lastSubnet().equals(Optional.of(subnet));
                if ((beforeCursor && wrapped.isPresent()) || taken.overlaps(subnet)) {
                    continue;
                }
                if (!beforeCursor) {
                    return Optional.of(subnet);
                }
                wrapped = Optional.of(subnet);
            }
        }
        return wrapped;
    }
}
