package io.stackctl.node.dataplane.rules;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv6Address;
import java.util.List;
import java.util.SortedSet;

/**
 * The desired contents of the node's IPv6 table.
 *
 * @param bridges the cluster's networks on this node that have IPv6 addresses; if empty, there is no table
 * @param engineBridges the interfaces of all engine networks on this node, whether or not stackctl manages them
 * @param tasks the addresses of local tasks
 * @param boundPorts the published ports that the daemon has bound, such as {@code tcp . 80}; containers on internal networks
 *     cannot reach them
 */
public record Ipv6Rules(
        List<Ipv6Bridge> bridges,
        SortedSet<String> engineBridges,
        List<Ipv6Port> ports,
        SortedSet<Ipv6Address> tasks,
        SortedSet<String> boundPorts) {
    public static final Ipv6Rules NONE = new Ipv6Rules(
            List.of(),
            Immutable.sorted(List.<String>of()),
            List.of(),
            Immutable.sorted(List.<Ipv6Address>of()),
            Immutable.sorted(List.<String>of()));

    public Ipv6Rules {
        bridges = List.copyOf(bridges);
        engineBridges = Immutable.sorted(engineBridges);
        ports = List.copyOf(ports);
        tasks = Immutable.sorted(tasks);
        boundPorts = Immutable.sorted(boundPorts);
    }

    /** Returns a copy that leaves published ports to the proxy. */
    Ipv6Rules withoutPorts() {
        return new Ipv6Rules(bridges, engineBridges, List.of(), tasks, boundPorts);
    }
}
