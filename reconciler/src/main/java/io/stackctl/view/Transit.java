package io.stackctl.view;

import io.stackctl.spec.Ipv4Address;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BiFunction;

/**
 * The routing mesh network over which nodes forward traffic for published ports to each other.
 *
 * @param own this node's address on it
 * @param port the UDP port on which every node receives this traffic
 * @param prefix the prefix length of the range that the nodes' addresses come from
 * @param wireguardPort the UDP port on which every node receives the traffic of encrypted networks
 */
public record Transit(Ipv4Address own, int port, int prefix, TransitNodes all, int wireguardPort) {
    public static final int USUAL_PREFIX = 16;

    private static final BiFunction<TransitNodes, TransitNodes, Boolean> EQUAL = TransitNodes::equals;

    /**
     * Like {@link #equals}, but the comparison of the node lists is cached in {@code comparisons}, so that it runs once
     * instead of once per node.
     */
    @SuppressWarnings("ReferenceEquality") // Usually both are the same object, which needs no cached comparison.
    boolean equalTo(Transit other, Comparisons comparisons) {
        return new Transit(own, port, prefix, other.all, wireguardPort).equals(other)
                && (all == other.all || comparisons.between(all, other.all, EQUAL));
    }

    /**
     * Maps every node's address on this network (its transit address) to the host address that its packets are sent to.
     */
    public SortedMap<Ipv4Address, String> nodes() {
        return all.hostAddresses();
    }

    /** The WireGuard public keys of the nodes that support encryption, by transit address. */
    public SortedMap<Ipv4Address, String> keys() {
        return all.keys();
    }

    /** The transit addresses of the nodes whose containers support IPv6. */
    public SortedSet<Ipv4Address> ipv6() {
        return all.ipv6();
    }

    /** The transit addresses of lost nodes. Clients connected to tasks on those nodes must be notified. */
    public SortedSet<Ipv4Address> down() {
        return all.down();
    }
}
