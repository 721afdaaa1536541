package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.Table;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds local tasks that are draining: the rules no longer route clients to them, except possibly connections that
 * other nodes forward.
 */
final class DrainingTasks {
    private DrainingTasks() {}

    static List<InetAddress> between(NodeRules before, NodeRules after) {
        var draining = new TreeSet<>(targets(before, PortRules::destinations).toList());
        for (var bridge : before.bridges()) {
            var current = after.bridges().stream()
                    .filter(other -> other.name().equals(bridge.name()))
                    .findFirst();
            bridge.services()
                    .forEachChange(
                            current.map(BridgeRules::services).orElse(Table.empty()),
                            (service, tasks) -> bridge.services().get(service).stream()
                                    .flatMap(List::stream)
                                    .filter(task -> !tasks.contains(task))
                                    .forEach(draining::add),
                            service -> bridge.services().get(service).ifPresent(draining::addAll));
        }
        // Other nodes may forward connections to the task until it is stopped. Return the task a second time when it
        // stops being a target for those connections.
        var forwarded = targets(before, PortRules::transitTargets).collect(Collectors.toSet());
        targets(after, PortRules::transitTargets).forEach(forwarded::remove);
        draining.addAll(forwarded);
        targets(after, PortRules::destinations).forEach(draining::remove);
        draining.retainAll(after.tasks());
        // Scan all services only if a local task was removed from some rule.
        if (!draining.isEmpty()) {
            after.bridges().forEach(bridge -> bridge.services().forEach((_, tasks) -> tasks.forEach(draining::remove)));
        }
        return draining.stream().map(Inet::of).toList();
    }

    private static Stream<Ipv4Address> targets(NodeRules rules, Function<PortRules, List<Target>> selector) {
        return rules.ports().stream()
                .flatMap(port -> selector.apply(port).stream())
                .map(Target::address);
    }

    static List<InetAddress> between(Ipv6Rules before, Ipv6Rules after) {
        var draining = new TreeSet<>(routedAddresses(before)
                .filter(task -> after.tasks().contains(task))
                .toList());
        routedAddresses(after).forEach(draining::remove);
        return draining.stream().map(Inet::of).toList();
    }

    private static Stream<Ipv6Address> routedAddresses(Ipv6Rules rules) {
        return Stream.concat(
                rules.bridges().stream()
                        .flatMap(bridge -> bridge.services().values().stream())
                        .flatMap(List::stream),
                rules.ports().stream().flatMap(port -> port.tasks().stream()).map(Ipv6Port.Target::address));
    }
}
