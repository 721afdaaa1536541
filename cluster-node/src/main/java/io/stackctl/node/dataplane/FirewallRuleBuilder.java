package io.stackctl.node.dataplane;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Vxlan;
import io.stackctl.node.dataplane.ingress.PublishedPort;
import io.stackctl.node.dataplane.rules.BridgeRules;
import io.stackctl.node.dataplane.rules.EngineSubnet;
import io.stackctl.node.dataplane.rules.Forwarding;
import io.stackctl.node.dataplane.rules.Ipv6Bridge;
import io.stackctl.node.dataplane.rules.Ipv6Port;
import io.stackctl.node.dataplane.rules.Ipv6Rules;
import io.stackctl.node.dataplane.rules.NodeRules;
import io.stackctl.node.dataplane.rules.OverlayPaths;
import io.stackctl.node.dataplane.rules.PortRules;
import io.stackctl.node.docker.network.Bridge;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.Transit;
import io.stackctl.view.Tunnel;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Derives the node's firewall rules from the desired node state. */
final class FirewallRuleBuilder {
    private final DesiredNodeState nodeState;
    private final StartingRoutes starting;

    /** {@code hosts} must be built from {@code nodeState}. */
    FirewallRuleBuilder(DesiredNodeState nodeState, HostIndex hosts) {
        this.nodeState = nodeState;
        this.starting = new StartingRoutes(nodeState, hosts);
    }

    /**
     * @param engineSubnets the engine's networks on this host
     * @param resolverPort the port on which the node's resolver listens
     * @param forwarding which forwarded packets the engine's firewall allows
     */
    NodeRules ipv4(
            SortedSet<EngineSubnet> engineSubnets, int resolverPort, List<PortRules> ports, Forwarding forwarding) {
        return new NodeRules(
                nodeState.transit().map(this::overlayPaths),
                engineSubnets,
                nodeState.networks().values().stream().map(this::bridge).toList(),
                resolverPort,
                ports,
                Immutable.sorted(nodeState.tasks().values().stream()
                        .flatMap(task -> task.addresses().stream())
                        .map(assigned -> assigned.address())
                        .toList()),
                forwarding == Forwarding.MARKED);
    }

    /** Returns the rules for networks with IPv6 addresses. {@code bound} lists the ports that the daemon has bound. */
    Ipv6Rules ipv6(SortedSet<EngineSubnet> engineSubnets, List<Ipv6Port> ports, Collection<PublishedPort> bound) {
        var addresses = new Ipv6Addresses(nodeState);
        // Include every network with an IPv6 subnet: it must be isolated even when DNS returns no IPv6 addresses for
        // it.
        var bridges = nodeState.networks().values().stream()
                .flatMap(network -> network.ipv6().stream()
                        .map(subnet -> new Ipv6Bridge(
                                Bridge.name(network.id()),
                                subnet,
                                network.spec().internal(),
                                services(addresses, network.id(), subnet),
                                starting.routesOn(network.id(), addresses))))
                .toList();
        return bridges.isEmpty()
                ? Ipv6Rules.NONE
                : new Ipv6Rules(
                        bridges,
                        Immutable.sorted(
                                engineSubnets.stream().map(EngineSubnet::device).toList()),
                        ports,
                        Immutable.sorted(nodeState.tasks().values().stream()
                                .flatMap(task -> task.addresses().stream())
                                .flatMap(assigned -> addresses
                                        .subnet(assigned.network())
                                        .map(subnet -> subnet.deriveFrom(assigned.address()))
                                        .stream())
                                .toList()),
                        Immutable.sorted(bound.stream()
                                .map(port -> port.protocol() + " . " + port.port())
                                .toList()));
    }

    private SortedMap<Ipv6Address, List<Ipv6Address>> services(
            Ipv6Addresses addresses, NetworkId network, Ipv6Subnet subnet) {
        if (addresses.subnet(network).isEmpty()) {
            return Immutable.emptyMap();
        }
        var services = new TreeMap<Ipv6Address, List<Ipv6Address>>();
        nodeState
                .services()
                .getOrDefault(network, Table.empty())
                .forEach((service, tasks) -> services.put(
                        subnet.deriveFrom(service),
                        addresses.tasksWithIpv6(network, tasks).stream()
                                .map(subnet::deriveFrom)
                                .toList()));
        return services;
    }

    /** Packets are not accepted from a node whose source address cannot be parsed. */
    private OverlayPaths overlayPaths(Transit transit) {
        var nodes = new TreeMap<Ipv4Address, Ipv4Address>();
        transit.nodes()
                .forEach(
                        (node, address) -> Ipv4Address.parse(address).ifPresent(underlay -> nodes.put(node, underlay)));
        var encrypted = new TreeSet<Integer>();
        for (var network : nodeState.networks().values()) {
            network.tunnel().map(Tunnel::vxlan).filter(Vxlan::encrypted).ifPresent(vxlan -> encrypted.add(vxlan.id()));
        }
        return new OverlayPaths(transit.port(), transit.own(), nodes, transit.wireguardPort(), encrypted);
    }

    private BridgeRules bridge(NetworkAssignment network) {
        return new BridgeRules(
                Bridge.name(network.id()),
                network.gateway(),
                network.spec().internal(),
                network.range(),
                nodeState.services().getOrDefault(network.id(), Table.empty()),
                starting.routesOn(network.id()));
    }
}
