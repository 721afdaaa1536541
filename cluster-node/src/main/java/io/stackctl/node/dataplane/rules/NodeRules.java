package io.stackctl.node.dataplane.rules;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The desired contents of the node's IPv4 nftables table.
 *
 * @param paths empty if no other node forwards traffic to this node
 * @param engineSubnets all engine networks on this node, whether or not stackctl manages them
 * @param bridges the cluster's networks on this node
 * @param resolverPort the resolver's port, to which port 53 of each gateway is redirected; 0 if the resolver listens on
 *     port 53 itself
 * @param tasks the addresses of local tasks
 * @param markRequired whether the engine allows only packets with stackctl's connection mark
 */
public record NodeRules(
        Optional<OverlayPaths> paths,
        SortedSet<EngineSubnet> engineSubnets,
        List<BridgeRules> bridges,
        int resolverPort,
        List<PortRules> ports,
        SortedSet<Ipv4Address> tasks,
        boolean markRequired) {
    public NodeRules {
        engineSubnets = Immutable.sorted(engineSubnets);
        bridges = List.copyOf(bridges);
        ports = List.copyOf(ports);
        tasks = Immutable.sorted(tasks);
    }

    /** Creates rules for an engine whose firewall has our accept rule. */
    public NodeRules(
            Optional<OverlayPaths> paths,
            SortedSet<EngineSubnet> engineSubnets,
            List<BridgeRules> bridges,
            int resolverPort,
            List<PortRules> ports,
            SortedSet<Ipv4Address> tasks) {
        this(paths, engineSubnets, bridges, resolverPort, ports, tasks, false);
    }
}
