package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import java.util.Optional;
import java.util.stream.LongStream;

/** Allocates the IPv6 subnets of networks: either the configured subnet or an unused unique local subnet. */
final class Ipv6Subnets {
    /** The conventional prefix length of an IPv6 network. */
    private static final int PREFIX = 64;

    /** The prefix of unique local addresses (RFC 4193). The bits after it are random. */
    private static final long UNIQUE_LOCAL_PREFIX = 0xfdL << 56;

    private static final long RANDOM_BITS_MASK = -1L >>> 8;

    /** Constants of the FNV-1a hash function. */
    private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;

    private static final long FNV_PRIME = 0x100000001b3L;

    private Ipv6Subnets() {}

    /** Returns empty while another network overlaps the configured subnet. */
    static Optional<Ipv6Subnet> findFree(ClusterState state, Network network) {
        var requested = network.spec().ipv6().flatMap(NetworkSpec.Ipv6Pool::subnet);
        return requested.isPresent()
                ? requested.filter(subnet -> overlappingNetwork(state, subnet).isEmpty())
                : LongStream.iterate(hash(network.id().value()), number -> number + 1)
                        .mapToObj(number -> new Ipv6Subnet(
                                new Ipv6Address(UNIQUE_LOCAL_PREFIX | (number & RANDOM_BITS_MASK), 0), PREFIX))
                        .filter(subnet -> overlappingNetwork(state, subnet).isEmpty())
                        .findFirst();
    }

    /** Returns a network that overlaps the subnet. */
    static Optional<Network> overlappingNetwork(ClusterState state, Ipv6Subnet subnet) {
        return state.networks()
                .values()
                .filter(other -> other.ipv6().filter(subnet::overlaps).isPresent())
                .findFirst();
    }

    /**
     * Hashes a network ID to choose its subnet. IDs are random, so networks get different subnets, even the networks of
     * two clusters on one host.
     */
    private static long hash(String id) {
        long hash = FNV_OFFSET_BASIS;
        for (int i = 0; i < id.length(); i++) {
            hash = (hash ^ id.charAt(i)) * FNV_PRIME;
        }
        return hash ^ (hash >>> Integer.SIZE);
    }
}
