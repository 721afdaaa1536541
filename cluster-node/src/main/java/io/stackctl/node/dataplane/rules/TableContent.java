package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.Table;
import io.stackctl.node.dataplane.tunnel.ConnectionMark;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node's rules together with the table that implements them. Updated incrementally, so that a change costs the same
 * with thousands of services as with a few.
 *
 * @param rules the rules in the table
 * @param longTimeouts whether the kernel supports per-connection timeouts
 */
record TableContent(NodeRules rules, boolean longTimeouts, Ruleset ruleset) {
    private static final NodeRules NOTHING = new NodeRules(
            Optional.empty(),
            Immutable.sorted(List.<GuestNetwork>of()),
            List.of(),
            0,
            List.of(),
            Immutable.sorted(List.<Ipv4Address>of()));

    /**
     * @param table the table's name
     * @param transit the interface over which nodes forward connections
     */
    static TableContent of(String table, String transit, NodeRules rules, boolean longTimeouts) {
        var empty = new Ruleset(table, "", Table.empty(), Immutable.emptyMap());
        return new TableContent(NOTHING, longTimeouts, empty).next(transit, rules);
    }

    TableContent next(String transit, NodeRules after) {
        boolean framed = !ruleset.frame().isEmpty()
                && rules.paths().equals(after.paths())
                && rules.resolver() == after.resolver()
                && rules.marked() == after.marked();
        var change = new Change(ruleset);
        change.bridges(bridges(rules), bridges(after));
        change.ports(after);
        change.tasks(after);
        change.few(after);
        return new TableContent(
                after,
                longTimeouts,
                new Ruleset(
                        ruleset.table(),
                        framed ? ruleset.frame() : TableText.frame(transit, after, longTimeouts),
                        change.spreads,
                        change.elements));
    }

    private static SortedMap<String, BridgeRules> bridges(NodeRules rules) {
        var bridges = new TreeMap<String, BridgeRules>();
        rules.bridges().forEach(bridge -> bridges.put(bridge.name(), bridge));
        return bridges;
    }

    /** Accumulates changes to chains and sets. */
    private final class Change {
        private final String first = longTimeouts ? TableText.SET_LONG_TIMEOUTS : "";
        private final SortedMap<String, Table<String, String>> elements;
        private Table<String, RoundRobinRule> spreads;

        Change(Ruleset before) {
            this.spreads = before.spreads();
            this.elements = new TreeMap<>(before.elements());
        }

        private void put(String set, String element, String value) {
            elements.merge(
                    set, Table.<String, String>empty().with(element, value), (all, _) -> all.with(element, value));
        }

        private void remove(String set, String element) {
            elements.computeIfPresent(set, (_, all) -> all.without(element));
        }

        /** Replaces a set that only ever has a few elements. */
        private void replace(String set, Collection<?> all) {
            var table = Table.<String, String>empty();
            for (var element : all) {
                table = table.with(element.toString(), "");
            }
            elements.put(set, table);
        }

        void bridges(SortedMap<String, BridgeRules> before, SortedMap<String, BridgeRules> after) {
            before.forEach((name, bridge) -> {
                if (!after.containsKey(name)) {
                    bridge.services().forEach((address, _) -> removeService(name, address));
                }
            });
            after.forEach((name, bridge) -> {
                var known = Optional.ofNullable(before.get(name));
                known.map(BridgeRules::services)
                        .orElse(Table.empty())
                        .forEachChange(
                                bridge.services(),
                                (address, _) -> putService(bridge, address),
                                address -> removeService(name, address));
                known.map(BridgeRules::starting)
                        .orElse(Table.empty())
                        .forEachChange(
                                bridge.starting(),
                                (address, _) -> putService(bridge, address),
                                address -> putService(bridge, address));
            });
        }

        private void putService(BridgeRules bridge, Ipv4Address address) {
            var tasks = bridge.services().get(address);
            if (tasks.isEmpty()) {
                return;
            }
            put("addresses", address.toString(), "");
            var spread = tasks.get().isEmpty()
                    ? bridge.starting().get(address).map(starting -> starting.spread("ip", first))
                    : Optional.of(new RoundRobinRule(first, tasks.get()));
            if (spread.isEmpty()) {
                remove("services", quoted(bridge.name()) + " . " + address);
                spreads = spreads.without(service(address));
            } else {
                put("services", quoted(bridge.name()) + " . " + address, "goto " + service(address));
                spreads = spreads.with(service(address), spread.get());
            }
        }

        private void removeService(String bridge, Ipv4Address address) {
            remove("addresses", address.toString());
            remove("services", quoted(bridge) + " . " + address);
            spreads = spreads.without(service(address));
        }

        void ports(NodeRules after) {
            if (rules.ports().equals(after.ports())) {
                return;
            }
            var wanted = spreads(after.ports());
            for (var name : spreads(rules.ports()).keySet()) {
                spreads = wanted.containsKey(name) ? spreads : spreads.without(name);
            }
            wanted.forEach((name, spread) -> {
                if (!spreads.get(name).equals(Optional.of(spread))) {
                    spreads = spreads.with(name, spread);
                }
            });
            replace("held", List.of());
            for (var set : List.of("ports", "bound", "passed", "waiting")) {
                elements.remove(set);
            }
            for (var port : after.ports()) {
                addPort(port);
            }
        }

        private SortedMap<String, RoundRobinRule> spreads(List<PortRules> ports) {
            var marked = first + " ct mark set " + ConnectionMark.text(ConnectionMark.OURS);
            var named = new TreeMap<String, RoundRobinRule>();
            for (var port : ports) {
                var protocol = " meta l4proto " + port.protocol();
                if (!port.destinations().isEmpty()) {
                    named.put(destinationSetName(port), new RoundRobinRule(marked + protocol, port.destinations()));
                }
                if (!port.passed().isEmpty()) {
                    named.put(passed(port), new RoundRobinRule(first + protocol, port.passed()));
                }
            }
            return named;
        }

        private void addPort(PortRules port) {
            var key = port.protocol() + " . " + port.number();
            if (port.held()) {
                put("held", key, "");
            }
            if (!port.destinations().isEmpty()) {
                put(
                        port.host().isPresent() ? "bound" : "ports",
                        port.host().map(host -> host + " . ").orElse("") + key,
                        "goto " + destinationSetName(port));
            }
            if (!port.passed().isEmpty()) {
                put("passed", port.protocol() + " . " + port.transit(), "goto " + passed(port));
            }
            port.waiting().forEach(service -> put("waiting", service.toString(), Integer.toString(port.number())));
        }

        void tasks(NodeRules after) {
            for (var task : rules.tasks()) {
                if (!after.tasks().contains(task)) {
                    remove("selves", task + " . " + task);
                }
            }
            for (var task : after.tasks()) {
                if (!rules.tasks().contains(task)) {
                    put("selves", task + " . " + task, "");
                }
            }
        }

        void few(NodeRules after) {
            if (!rules.paths().equals(after.paths())) {
                var nodes = after.paths().map(OverlayPaths::nodes).orElse(Immutable.emptyMap());
                replace("nodes", nodes.values());
                replace("transits", nodes.keySet());
            }
            replace(
                    "containers",
                    after.guests().stream().map(guest -> quoted(guest.device())).toList());
            replace("guests", after.guests().stream().map(GuestNetwork::subnet).toList());
            var bridges = after.bridges();
            replace(
                    "bridges",
                    bridges.stream().map(bridge -> quoted(bridge.name())).toList());
            replace("gateways", bridges.stream().map(BridgeRules::gateway).toList());
            replace(
                    "joined",
                    bridges.stream().flatMap(bridge -> bridge.joined().stream()).toList());
            replace(
                    "internal",
                    bridges.stream()
                            .filter(BridgeRules::internal)
                            .map(bridge -> quoted(bridge.name()))
                            .toList());
        }
    }

    private static String service(Ipv4Address address) {
        return "service-" + address;
    }

    private static String destinationSetName(PortRules port) {
        return "asked-" + port.protocol() + "-" + port.number()
                + port.host().map(host -> "-" + host).orElse("");
    }

    private static String passed(PortRules port) {
        return "passed-" + port.protocol() + "-" + port.transit();
    }

    private static String quoted(String device) {
        return '"' + device + '"';
    }
}
