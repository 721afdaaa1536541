package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The network paths between this node and the other nodes.
 *
 * @param port the UDP port on which every node receives overlay traffic
 * @param localAddress this node's transit address, to which other nodes forward connections to published ports
 * @param nodes maps the transit address of each node, including this one, to the source address of that node's packets
 * @param wireguardPort the UDP port on which every node receives traffic of encrypted networks
 * @param encryptedVxlanIds the VXLAN IDs whose packets are genuine only if they arrive through WireGuard
 */
public record OverlayPaths(
        int port,
        Ipv4Address localAddress,
        SortedMap<Ipv4Address, Ipv4Address> nodes,
        int wireguardPort,
        SortedSet<Integer> encryptedVxlanIds) {
    /** Creates paths without encrypted networks. */
    public OverlayPaths(int port, Ipv4Address localAddress, SortedMap<Ipv4Address, Ipv4Address> nodes) {
        this(port, localAddress, nodes, ClusterSettings.WIREGUARD_PORT, Collections.emptySortedSet());
    }

    public OverlayPaths {
        encryptedVxlanIds = Immutable.sorted(encryptedVxlanIds);
        nodes = Immutable.sorted((Map<Ipv4Address, Ipv4Address>) nodes);
    }
}
