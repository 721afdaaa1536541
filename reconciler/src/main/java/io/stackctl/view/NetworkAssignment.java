package io.stackctl.view;

import io.stackctl.cluster.NetworkId;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import java.util.Optional;

/**
 * A network that must exist on the node.
 *
 * @param gateway the address of this node's bridge, where its DNS server listens
 * @param tunnel connects the bridge to those of other nodes; empty if the network is local to this node
 * @param range the range from which the engine assigns addresses to standalone containers; empty if none can attach
 * @param ipv6 the IPv6 subnet; empty if the network has no IPv6
 */
public record NetworkAssignment(
        NetworkId id,
        NetworkSpec spec,
        Subnet subnet,
        Ipv4Address gateway,
        Optional<Tunnel> tunnel,
        Optional<Subnet> range,
        Optional<Ipv6Subnet> ipv6) {

    /** Returns an IPv4-only copy. */
    public NetworkAssignment withoutIpv6() {
        return new NetworkAssignment(id, spec, subnet, gateway, tunnel, range, Optional.empty());
    }
}
