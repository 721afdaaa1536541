package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.Table;
import io.stackctl.node.dataplane.conntrack.ConnectionSelector;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/*
 * The kernel pins each connection to the task that it was first routed to. That is right for TCP. UDP has no connection
 * setup, so a client that keeps sending from one port would stay pinned to a task that is long gone.
 */
/** Finds UDP flows that the kernel still sends to targets that are no longer in the node's nftables table. */
final class StaleConnections<A extends Comparable<A>> {
    private static final int DNS_PORT = 53;

    private final List<ConnectionSelector> selectors = new ArrayList<>();
    private final Function<A, InetAddress> inet;

    private StaleConnections(Function<A, InetAddress> inet) {
        this.inet = inet;
    }

    static List<ConnectionSelector> between(NodeRules before, NodeRules after) {
        var stale = new StaleConnections<Ipv4Address>(Inet::of);
        for (var bridge : after.bridges()) {
            before.bridges().stream()
                    .filter(previous -> previous.name().equals(bridge.name()))
                    .findFirst()
                    .ifPresent(previous -> stale.addServices(previous.services(), bridge.services()));
        }
        stale.addPorts(
                ports(before, PortRules::number, PortRules::destinations),
                ports(after, PortRules::number, PortRules::destinations),
                Target::address);
        stale.addPorts(
                ports(before, PortRules::transitPort, PortRules::transitTargets),
                ports(after, PortRules::transitPort, PortRules::transitTargets),
                Target::address);
        return List.copyOf(stale.selectors);
    }

    static List<ConnectionSelector> between(Ipv6Rules before, Ipv6Rules after) {
        var stale = new StaleConnections<Ipv6Address>(Inet::of);
        for (var bridge : after.bridges()) {
            before.bridges().stream()
                    .filter(previous -> previous.name().equals(bridge.name()))
                    .map(Ipv6Bridge::services)
                    .findFirst()
                    .ifPresent(services -> services.forEach((service, tasks) ->
                            stale.addService(service, tasks, bridge.services().getOrDefault(service, List.of()))));
        }
        stale.addPorts(ports(before), ports(after), Ipv6Port.Target::address);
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
        return ConnectionSelector.udpServedBy(Inet.of(address))
                .sentTo(Inet.of(address))
                .sentToPort(port);
    }

    private void addServices(Table<A, List<A>> before, Table<A, List<A>> after) {
        before.forEachChange(
                after,
                (address, tasks) -> addService(address, before.get(address).orElse(List.of()), tasks),
                address -> addService(address, before.get(address).orElse(List.of()), List.of()));
    }

    private void addService(A service, List<A> before, List<A> after) {
        servedByRemoved(before, after, Function.identity())
                .forEach(flows -> selectors.add(flows.sentTo(inet.apply(service))));
    }

    /** A target includes its port, because a flow also stays pinned to the old port of a task that keeps running. */
    private <T> void addPorts(Map<Integer, List<T>> before, Map<Integer, List<T>> after, Function<T, A> address) {
        before.forEach((port, targets) -> servedByRemoved(targets, after.getOrDefault(port, List.of()), address)
                .forEach(flows -> selectors.add(flows.sentToPort(port))));
    }

    private <T> List<ConnectionSelector> servedByRemoved(List<T> before, List<T> after, Function<T, A> address) {
        var removed = new LinkedHashSet<>(before);
        after.forEach(removed::remove);
        return removed.stream()
                .map(address)
                .distinct()
                .sorted()
                .map(inet)
                .map(ConnectionSelector::udpServedBy)
                .toList();
    }

    private static Map<Integer, List<Ipv6Port.Target>> ports(Ipv6Rules rules) {
        var all = new TreeMap<Integer, List<Ipv6Port.Target>>();
        for (var port : rules.ports()) {
            if (port.protocol().equals("udp")) {
                all.put(port.number(), port.tasks());
            }
        }
        return all;
    }

    /**
     * {@code number} selects either the published port or the transit port to which other nodes forward its traffic.
     */
    private static Map<Integer, List<Target>> ports(
            NodeRules rules, ToIntFunction<PortRules> number, Function<PortRules, List<Target>> targets) {
        var all = new TreeMap<Integer, List<Target>>();
        for (var port : rules.ports()) {
            if (port.protocol().equals("udp")) {
                all.computeIfAbsent(number.applyAsInt(port), _ -> new ArrayList<>())
                        .addAll(targets.apply(port));
            }
        }
        return all;
    }
}
