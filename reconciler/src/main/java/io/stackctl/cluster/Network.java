package io.stackctl.cluster;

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
 * @param subnet overlaps no other cluster network; empty until allocated
 * @param gateways the address of each node's bridge
 * @param lastGiven the last address allocated; allocation continues after it, so that a freed address is not reused
 *     immediately
 * @param removing whether the network is deleted once its last task has ended
 * @param vxlan connects the network's bridges across nodes; empty until allocated
 * @param ranges for each node where standalone containers can attach, the part of the subnet from which its engine
 *     assigns their addresses
 * @param ipv6 the IPv6 subnet, allocated together with {@code subnet}; empty if the network has no IPv6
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
        Optional<Ipv6Subnet> ipv6) {
    public Network {
        gateways = Immutable.sorted((Map<NodeId, Ipv4Address>) gateways);
        ranges = Immutable.sorted((Map<NodeId, Subnet>) ranges);
    }

    /** Creates an IPv4-only network. */
    public Network(
            NetworkId id,
            Optional<StackId> stack,
            NetworkSpec spec,
            Optional<Subnet> subnet,
            SortedMap<NodeId, Ipv4Address> gateways,
            Optional<Ipv4Address> lastGiven,
            Instant createdAt,
            boolean removing,
            Optional<Vxlan> vxlan,
            SortedMap<NodeId, Subnet> ranges) {
        this(id, stack, spec, subnet, gateways, lastGiven, createdAt, removing, vxlan, ranges, Optional.empty());
    }

    public Network(
            NetworkId id,
            Optional<StackId> stack,
            NetworkSpec spec,
            Optional<Subnet> subnet,
            SortedMap<NodeId, Ipv4Address> gateways,
            Optional<Ipv4Address> lastGiven,
            Instant createdAt,
            boolean removing,
            Optional<Vxlan> vxlan) {
        this(id, stack, spec, subnet, gateways, lastGiven, createdAt, removing, vxlan, Immutable.emptyMap());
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
        this(id, stack, spec, subnet, gateways, lastGiven, createdAt, removing, Optional.empty());
    }

    public String name() {
        return spec.name();
    }

    /** Returns a copy with different labels. The rest of a network's spec never changes. */
    public Network with(NetworkSpec other) {
        return new Network(id, stack, other, subnet, gateways, lastGiven, createdAt, removing, vxlan, ranges, ipv6);
    }

    public Network with(Subnet allocated) {
        return new Network(
                id, stack, spec, Optional.of(allocated), gateways, lastGiven, createdAt, removing, vxlan, ranges, ipv6);
    }

    public Network with(SortedMap<NodeId, Ipv4Address> allocated, Optional<Ipv4Address> last) {
        return new Network(id, stack, spec, subnet, allocated, last, createdAt, removing, vxlan, ranges, ipv6);
    }

    /** Returns a copy owned by the given stack. */
    public Network ownedBy(StackId owner) {
        return new Network(
                id, Optional.of(owner), spec, subnet, gateways, lastGiven, createdAt, removing, vxlan, ranges, ipv6);
    }

    public Network onTheWayOut() {
        return new Network(id, stack, spec, subnet, gateways, lastGiven, createdAt, true, vxlan, ranges, ipv6);
    }

    public Network with(Vxlan allocated) {
        return new Network(
                id,
                stack,
                spec,
                subnet,
                gateways,
                lastGiven,
                createdAt,
                removing,
                Optional.of(allocated),
                ranges,
                ipv6);
    }

    public Network withRanges(SortedMap<NodeId, Subnet> newRanges) {
        return new Network(id, stack, spec, subnet, gateways, lastGiven, createdAt, removing, vxlan, newRanges, ipv6);
    }

    public Network with(Ipv6Subnet allocated) {
        return new Network(
                id,
                stack,
                spec,
                subnet,
                gateways,
                lastGiven,
                createdAt,
                removing,
                vxlan,
                ranges,
                Optional.of(allocated));
    }
}
