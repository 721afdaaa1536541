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
    private static final long LOCAL = 0xfdL << 56;

    private static final long CHANCE = -1L >>> 8;

    /** Constants of the FNV-1a hash function. */
    private static final long SEED = 0xcbf29ce484222325L;

    private static final long FACTOR = 0x100000001b3L;

    private Ipv6Subnets() {}

    /** Returns empty while another network overlaps the configured subnet. */
    static Optional<Ipv6Subnet> free(ClusterState state, Network network) {
        var requested = network.spec().ipv6().flatMap(NetworkSpec.Ipv6Pool::subnet);
        return requested.isPresent()
                ? requested.filter(subnet -> user(state, subnet).isEmpty())
                : LongStream.iterate(hash(network.id().value()), number -> number + 1)
                        .mapToObj(number -> new Ipv6Subnet(new Ipv6Address(LOCAL | (number & CHANCE), 0), PREFIX))
                        .filter(subnet -> user(state, subnet).isEmpty())
                        .findFirst();
    }

    /** Returns a network that overlaps the subnet. */
    static Optional<Network> user(ClusterState state, Ipv6Subnet subnet) {
        return state.networks()
                .values()
                .filter(other -> other.ipv6().filter(subnet::overlaps).isPresent())
                .findFirst();
    }

    /** IDs are random, so networks get different subnets, even the networks of two clusters on one host. */
    private static long hash(String id) {
        long hash = SEED;
        for (int i = 0; i < id.length(); i++) {
            hash = (hash ^ id.charAt(i)) * FACTOR;
        }
        return hash ^ (hash >>> Integer.SIZE);
    }
}
