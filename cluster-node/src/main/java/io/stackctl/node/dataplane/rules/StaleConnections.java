package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.Table;
import io.stackctl.node.dataplane.conntrack.ConnectionSelector;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/*
 * The kernel pins each connection to the task that it was first routed to. That is right for TCP. UDP has no connection
 * setup, so a client that keeps sending from one port would stay pinned to a task that is long gone.
 */
/** Finds UDP flows that the kernel still sends to targets that are no longer in the node's nftables table. */
final class StaleConnections {
    private static final int DNS_PORT = 53;

    private final List<ConnectionSelector> selectors = new ArrayList<>();

    private StaleConnections() {}

    static List<ConnectionSelector> between(NodeRules before, NodeRules after) {
        var stale = new StaleConnections();
        for (var bridge : after.bridges()) {
            before.bridges().stream()
                    .filter(previous -> previous.name().equals(bridge.name()))
                    .findFirst()
                    .ifPresent(previous -> stale.addServices(previous.services(), bridge.services()));
        }
        stale.addPorts(
                ports(before, PortRules::number, PortRules::destinations),
                ports(after, PortRules::number, PortRules::destinations));
        stale.addPorts(
                ports(before, PortRules::transitPort, PortRules::transitTargets),
                ports(after, PortRules::transitPort, PortRules::transitTargets));
        return List.copyOf(stale.selectors);
    }

    /**
     * Returns the flows that reached the daemon's socket on ports that the table now routes to tasks. A client that
     * reuses its source port would stay with the socket, and be refused while the daemon is down.
     *
     * @param hostAddresses the host's addresses; requested only if a port has moved from the proxy to the table
     */
    static List<ConnectionSelector> pinnedToProxy(
            NodeRules before, NodeRules after, Supplier<List<Ipv4Address>> hostAddresses) {
        var routedBefore = ports(before, PortRules::number, PortRules::destinations);
        return after.ports().stream()
                .filter(port ->
                        port.protocol().equals("udp") && !port.destinations().isEmpty())
                .filter(port ->
                        routedBefore.getOrDefault(port.number(), List.of()).isEmpty())
                .flatMap(port -> port.host().map(List::of).orElseGet(hostAddresses).stream()
                        .map(address -> untranslated(address, port.number())))
                .toList();
    }

    /**
     * Returns DNS flows that began before the table redirected them to the resolver. Unless they are deleted, a client
     * that retries from the same port is refused again.
     */
    static List<ConnectionSelector> unredirectedDnsFlows(NodeRules rules) {
        return rules.resolverPort() == 0
                ? List.of()
                : rules.bridges().stream()
                        .map(bridge -> untranslated(bridge.gateway(), DNS_PORT))
                        .toList();
    }

    /** Returns the flows that were not translated and so end at the address itself. */
    private static ConnectionSelector untranslated(Ipv4Address address, int port) {
        return udpServedBy(address).sentTo(Inet.of(address)).sentToPort(port);
    }

    private static ConnectionSelector udpServedBy(Ipv4Address replyAddress) {
        return ConnectionSelector.udpServedBy(Inet.of(replyAddress));
    }

    private void addServices(
            Table<Ipv4Address, List<Ipv4Address>> before, Table<Ipv4Address, List<Ipv4Address>> after) {
        before.forEachChange(
                after,
                (address, tasks) -> addService(address, before.get(address).orElse(List.of()), tasks),
                address -> addService(address, before.get(address).orElse(List.of()), List.of()));
    }

    private void addService(Ipv4Address service, List<Ipv4Address> before, List<Ipv4Address> after) {
        removed(before, after).forEach(task -> selectors.add(udpServedBy(task).sentTo(Inet.of(service))));
    }

    private void addPorts(Map<Integer, List<Ipv4Address>> before, Map<Integer, List<Ipv4Address>> after) {
        before.forEach((port, targets) -> removed(targets, after.getOrDefault(port, List.of()))
                .forEach(target -> selectors.add(udpServedBy(target).sentToPort(port))));
    }

    private static <T extends Comparable<T>> SortedSet<T> removed(Collection<T> before, Collection<T> after) {
        var removed = new TreeSet<>(before);
        after.forEach(removed::remove);
        return removed;
    }

    /** {@link #between(NodeRules, NodeRules)} for IPv6. */
    static List<ConnectionSelector> between(Ipv6Rules before, Ipv6Rules after) {
        var stale = new ArrayList<ConnectionSelector>();
        for (var bridge : before.bridges()) {
            after.bridges().stream()
                    .filter(current -> current.name().equals(bridge.name()))
                    .forEach(current -> bridge.services()
                            .forEach((service, tasks) -> removed(
                                            tasks, current.services().getOrDefault(service, List.of()))
                                    .forEach(task -> stale.add(udpServedBy(task).sentTo(Inet.of(service))))));
        }
        var ports = ports(after);
        ports(before)
                .forEach((port, tasks) -> removed(tasks, ports.getOrDefault(port, List.of()))
                        .forEach(task -> stale.add(udpServedBy(task).sentToPort(port))));
        return stale;
    }

    private static ConnectionSelector udpServedBy(Ipv6Address replyAddress) {
        return ConnectionSelector.udpServedBy(Inet.of(replyAddress));
    }

    private static Map<Integer, List<Ipv6Address>> ports(Ipv6Rules rules) {
        var all = new TreeMap<Integer, List<Ipv6Address>>();
        for (var port : rules.ports()) {
            if (port.protocol().equals("udp")) {
                all.put(
                        port.number(),
                        port.tasks().stream().map(Ipv6Port.Target::address).toList());
            }
        }
        return all;
    }

    /**
     * {@code number} selects either the published port or the transit port to which other nodes forward its traffic.
     */
    private static Map<Integer, List<Ipv4Address>> ports(
            NodeRules rules, ToIntFunction<PortRules> number, Function<PortRules, List<Target>> targets) {
        var all = new TreeMap<Integer, List<Ipv4Address>>();
        for (var port : rules.ports()) {
            if (port.protocol().equals("udp")) {
                var addresses = all.computeIfAbsent(number.applyAsInt(port), _ -> new ArrayList<>());
                targets.apply(port).forEach(target -> addresses.add(target.address()));
            }
        }
        return all;
    }
}
