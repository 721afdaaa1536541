package io.stackctl.node.rules;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/*
 * The kernel keeps each connection with the task that it was given. For TCP that is what everybody wants. Datagrams know no beginning: a
 * client that goes on sending from one port would stay with a task that left long ago.
 */
/** Datagrams that the kernel still sends where the table does not lead them any more, in the words of {@code conntrack}. */
final class StaleConnections {
    private final List<List<String>> found = new ArrayList<>();

    private StaleConnections() {}

    static List<List<String>> between(NodeRules before, NodeRules after) {
        var stale = new StaleConnections();
        for (var bridge : after.bridges()) {
            before.bridges().stream()
                    .filter(known -> known.name().equals(bridge.name()))
                    .findFirst()
                    .ifPresent(known -> stale.addServices(known.services(), bridge.services()));
        }
        stale.addPorts(
                ports(before, PortRules::number, PortRules::asked), ports(after, PortRules::number, PortRules::asked));
        stale.addPorts(
                ports(before, PortRules::transit, PortRules::passed),
                ports(after, PortRules::transit, PortRules::passed));
        return List.copyOf(stale.found);
    }

    /**
     * Datagrams that came to the daemon's socket, at ports that the table leads to tasks from now on. Who sends from the same port again would
     * stay there, and be refused while the daemon is away.
     *
     * @param own addresses of the machine; asked for only where a port has changed hands
     */
    static List<List<String>> leftWithProxy(NodeRules before, NodeRules after, Supplier<List<Ipv4Address>> own) {
        var ledBefore = ports(before, PortRules::number, PortRules::asked);
        return after.ports().stream()
                .filter(port -> port.protocol().equals("udp") && !port.asked().isEmpty())
                .filter(port -> ledBefore.getOrDefault(port.number(), List.of()).isEmpty())
                .flatMap(port -> port.host().map(List::of).orElseGet(own).stream()
                        .map(Ipv4Address::toString)
                        .map(address -> List.of(
                                "-D",
                                "-p",
                                "udp",
                                "--orig-dst",
                                address,
                                "--orig-port-dst",
                                Integer.toString(port.number()),
                                "--reply-src",
                                address)))
                .toList();
    }

    /**
     * Questions for names that came before there was a table to lead them to the resolver. Who repeats one does so from the same port, and
     * would be refused again.
     */
    static List<List<String>> askedBefore(NodeRules rules) {
        return rules.resolver() == 0
                ? List.of()
                : rules.bridges().stream()
                        .map(bridge -> List.of(
                                "-D",
                                "-p",
                                "udp",
                                "--orig-dst",
                                bridge.gateway().toString(),
                                "--orig-port-dst",
                                "53"))
                        .toList();
    }

    private void addServices(
            Table<Ipv4Address, List<Ipv4Address>> before, Table<Ipv4Address, List<Ipv4Address>> after) {
        before.forEachChange(
                after,
                (address, tasks) -> add(
                        "--orig-dst", address.toString(), before.get(address).orElse(List.of()), tasks),
                address -> add(
                        "--orig-dst", address.toString(), before.get(address).orElse(List.of()), List.of()));
    }

    private void addPorts(Map<Integer, List<Ipv4Address>> before, Map<Integer, List<Ipv4Address>> after) {
        before.forEach((port, targets) ->
                add("--orig-port-dst", port.toString(), targets, after.getOrDefault(port, List.of())));
    }

    /** Whatever was answered by that address: the client's next packet begins anew, and is refused. */
    static List<String> answeredBy(Ipv4Address gone) {
        return List.of("-D", "--reply-src", gone.toString());
    }

    private void add(String key, String value, Collection<Ipv4Address> before, Collection<Ipv4Address> after) {
        var left = new TreeSet<>(before);
        after.forEach(left::remove);
        left.forEach(target -> found.add(List.of("-D", "-p", "udp", key, value, "--reply-src", target.toString())));
    }

    /** {@code number}: the port that a client asked, or the one by which another node passed on what it asked there. */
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
