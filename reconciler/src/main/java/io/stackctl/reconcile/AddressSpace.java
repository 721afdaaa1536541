package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.util.Collection;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks the IPv4 ranges in use. Lookups must be fast, because every subnet of a pool is tested and a pool can have
 * tens of thousands.
 */
final class AddressSpace {
    private static final int SURROUNDING_SUBNET_PREFIX = 16;

    /** Maps the first address of each used range to its last address. The ranges do not overlap. */
    private final TreeMap<Long, Long> taken = new TreeMap<>();

    static AddressSpace of(Collection<Subnet> subnets) {
        var space = new AddressSpace();
        subnets.forEach(space::markUsed);
        return space;
    }

    /** The subnets of all cluster networks, plus the data path range. */
    static AddressSpace ofNetworks(ClusterState state) {
        var space = new AddressSpace();
        space.markUsed(state.settings().dataPathRange());
        state.networks().forEach(network -> network.subnet().ifPresent(space::markUsed));
        return space;
    }

    /**
     * Marks the hosts' own addresses and routes as used.
     *
     * @param includeRoutesCoveringPools whether to include routes that cover an entire pool. Such routes are common in corporate networks
     *     and do not show which subnets are in use
     */
    AddressSpace withNodes(ClusterState state, boolean includeRoutesCoveringPools) {
        var pools = state.settings().addressPools();
        for (var node : state.nodes()) {
            var networks = node.description().networks();
            networks.addresses().forEach(address -> markUsed(new Subnet(address, Integer.SIZE)));
            for (var route : networks.routes()) {
                boolean coversPool =
                        pools.stream().anyMatch(pool -> route.prefix() <= pool.prefix() && route.contains(pool.base()));
                if (includeRoutesCoveringPools || !coversPool) {
                    markUsed(route);
                }
            }
        }
        return this;
    }

    /**
     * Marks the /16 that contains each node address as used. A cloud network is usually a /16, whose other subnets a
     * host reaches through its default route, so no route shows them.
     */
    AddressSpace withSurroundingSubnets(ClusterState state) {
        for (var node : state.nodes()) {
            var advertised = Ipv4Address.parse(node.status().address().replaceFirst(":.*", ""));
            Stream.concat(advertised.stream(), node.description().networks().addresses().stream())
                    .forEach(address -> markUsed(new Subnet(address, SURROUNDING_SUBNET_PREFIX)));
        }
        return this;
    }

    void markUsed(Subnet subnet) {
        long first = subnet.base().unsigned();
        long last = subnet.broadcast().unsigned();
        var before = taken.floorEntry(first);
        if (before != null && before.getValue() >= first) {
            first = before.getKey();
            last = Math.max(last, before.getValue());
        }
        var within = taken.subMap(first, true, last, true);
        if (!within.isEmpty()) {
            last = Math.max(last, within.lastEntry().getValue());
            within.clear();
        }
        taken.put(first, last);
    }

    boolean overlaps(Subnet subnet) {
        var before = taken.floorEntry(subnet.broadcast().unsigned());
        return before != null && before.getValue() >= subnet.base().unsigned();
    }
}
