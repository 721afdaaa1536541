package io.stackctl.cluster;

import io.stackctl.cluster.copy.NetworkCopy;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A cluster network.
 *
 * @param subnet the IPv4 subnet, which overlaps no other cluster network; empty until allocated
 * @param gateways the address of each node's bridge
 * @param lastGiven the last address allocated; allocation continues after it, so that a freed address is not reused
 *     immediately
 * @param removing whether the network is deleted once its last task has ended
 * @param vxlan the VXLAN that connects the network's bridges across nodes; empty until allocated
 * @param ranges for each node where standalone containers can attach, the part of the subnet from which its engine
 *     assigns their addresses
 * @param ipv6 the IPv6 subnet, allocated together with {@code subnet}; empty if the network has no IPv6
 * @param exposed whether it was carrying plain text between public addresses when a node was removed
 */
public record Network(
        NetworkId id,
        Optional<StackId> stack,
        NetworkSpec spec,
        Optional<Subnet> subnet,
        SortedMap<NodeId, Ipv4Address> gateways,
        Optional<Ipv4Address> lastGiven,
        Instant createdAt,
        boolean removing,
        Optional<Vxlan> vxlan,
        SortedMap<NodeId, Subnet> ranges,
        Optional<Ipv6Subnet> ipv6,
        boolean exposed) {
    public Network {
        gateways = Immutable.sorted((Map<NodeId, Ipv4Address>) gateways);
        ranges = Immutable.sorted((Map<NodeId, Subnet>) ranges);
    }

    /** Creates a network that is local to one node until the allocator assigns it a VXLAN. */
    public Network(
            NetworkId id,
            Optional<StackId> stack,
            NetworkSpec spec,
            Optional<Subnet> subnet,
            SortedMap<NodeId, Ipv4Address> gateways,
            Optional<Ipv4Address> lastGiven,
            Instant createdAt,
            boolean removing) {
        this(
                id,
                stack,
                spec,
                subnet,
                gateways,
                lastGiven,
                createdAt,
                removing,
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty(),
                false);
    }

    public String name() {
        return spec.name();
    }

    /** Returns a copy with different labels. The rest of a network's spec never changes. */
    public Network with(NetworkSpec other) {
        return NetworkCopy.of(this).spec(other).build();
    }

    public Network with(Subnet allocated) {
        return NetworkCopy.of(this).subnet(Optional.of(allocated)).build();
    }

    public Network with(SortedMap<NodeId, Ipv4Address> allocated, Optional<Ipv4Address> last) {
        return NetworkCopy.of(this).gateways(allocated).lastGiven(last).build();
    }

    /** Returns a copy owned by the given stack. */
    public Network ownedBy(StackId owner) {
        return NetworkCopy.of(this).stack(Optional.of(owner)).build();
    }

    /** Returns a copy that is marked for removal. */
    public Network markedForRemoval() {
        return NetworkCopy.of(this).removing(true).build();
    }

    public Network markedAsExposed() {
        return NetworkCopy.of(this).exposed(true).build();
    }

    public Network with(Vxlan allocated) {
        return NetworkCopy.of(this).vxlan(Optional.of(allocated)).build();
    }

    public Network withRanges(SortedMap<NodeId, Subnet> newRanges) {
        return NetworkCopy.of(this).ranges(newRanges).build();
    }

    public Network with(Ipv6Subnet allocated) {
        return NetworkCopy.of(this).ipv6(Optional.of(allocated)).build();
    }
}
