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
 * @param supportsConnectionTimeouts whether the kernel supports per-connection timeouts
 */
record TableContent(NodeRules rules, boolean supportsConnectionTimeouts, Ruleset ruleset) {
    private static final NodeRules EMPTY = new NodeRules(
            Optional.empty(),
            Immutable.sorted(List.<EngineSubnet>of()),
            List.of(),
            0,
            List.of(),
            Immutable.sorted(List.<Ipv4Address>of()));

    /**
     * @param table the table's name
     * @param transitInterface the interface over which nodes forward connections
     */
    static TableContent of(String table, String transitInterface, NodeRules rules, boolean supportsConnectionTimeouts) {
        var empty = new Ruleset(table, "", Table.empty(), Immutable.emptyMap());
        return new TableContent(EMPTY, supportsConnectionTimeouts, empty).next(transitInterface, rules);
    }

    TableContent next(String transitInterface, NodeRules after) {
        boolean sameSkeleton = !ruleset.skeleton().isEmpty()
                && rules.paths().equals(after.paths())
                && rules.resolverPort() == after.resolverPort()
                && rules.markRequired() == after.markRequired();
        var change = new Change(ruleset);
        change.updateBridges(bridges(rules), bridges(after));
        change.updatePorts(after);
        change.updateTasks(after);
        change.updateSmallSets(after);
        return new TableContent(
                after,
                supportsConnectionTimeouts,
                new Ruleset(
                        ruleset.table(),
                        sameSkeleton
                                ? ruleset.skeleton()
                                : TableText.skeleton(transitInterface, after, supportsConnectionTimeouts),
                        change.balancers,
                        change.elements));
    }

    private static SortedMap<String, BridgeRules> bridges(NodeRules rules) {
        var bridges = new TreeMap<String, BridgeRules>();
        rules.bridges().forEach(bridge -> bridges.put(bridge.name(), bridge));
        return bridges;
    }

    /** Accumulates changes to chains and sets. */
    private final class Change {
        private final String rulePrefix = supportsConnectionTimeouts ? TableText.SET_LONG_TIMEOUTS : "";
        private final SortedMap<String, Table<String, String>> elements;
        private Table<String, RoundRobinRule> balancers;

        Change(Ruleset before) {
            this.balancers = before.balancers();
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

        void updateBridges(SortedMap<String, BridgeRules> before, SortedMap<String, BridgeRules> after) {
            before.forEach((name, bridge) -> {
                if (!after.containsKey(name)) {
                    bridge.services().forEach((address, _) -> removeService(name, address));
                }
            });
            after.forEach((name, bridge) -> {
                var previous = Optional.ofNullable(before.get(name));
                previous.map(BridgeRules::services)
                        .orElse(Table.empty())
                        .forEachChange(
                                bridge.services(),
                                (address, _) -> putService(bridge, address),
                                address -> removeService(name, address));
                previous.map(BridgeRules::startingTasks)
                        .orElse(Table.empty())
                        .forEachChange(
                                bridge.startingTasks(),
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
            var balancer = tasks.get().isEmpty()
                    ? bridge.startingTasks().get(address).map(starting -> starting.toRule("ip", rulePrefix))
                    : Optional.of(new RoundRobinRule(rulePrefix, tasks.get()));
            if (balancer.isEmpty()) {
                remove("services", quoted(bridge.name()) + " . " + address);
                balancers = balancers.without(serviceChain(address));
            } else {
                put("services", quoted(bridge.name()) + " . " + address, "goto " + serviceChain(address));
                balancers = balancers.with(serviceChain(address), balancer.get());
            }
        }

        private void removeService(String bridge, Ipv4Address address) {
            remove("addresses", address.toString());
            remove("services", quoted(bridge) + " . " + address);
            balancers = balancers.without(serviceChain(address));
        }

        void updatePorts(NodeRules after) {
            if (rules.ports().equals(after.ports())) {
                return;
            }
            var wanted = portBalancers(after.ports());
            for (var name : portBalancers(rules.ports()).keySet()) {
                balancers = wanted.containsKey(name) ? balancers : balancers.without(name);
            }
            wanted.forEach((name, balancer) -> {
                if (!balancers.get(name).equals(Optional.of(balancer))) {
                    balancers = balancers.with(name, balancer);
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

        private SortedMap<String, RoundRobinRule> portBalancers(List<PortRules> ports) {
            var markingPrefix = rulePrefix + " ct mark set " + ConnectionMark.text(ConnectionMark.OURS);
            var byChain = new TreeMap<String, RoundRobinRule>();
            for (var port : ports) {
                var protocol = " meta l4proto " + port.protocol();
                if (!port.destinations().isEmpty()) {
                    byChain.put(portChain(port), new RoundRobinRule(markingPrefix + protocol, port.destinations()));
                }
                if (!port.transitTargets().isEmpty()) {
                    byChain.put(transitChain(port), new RoundRobinRule(rulePrefix + protocol, port.transitTargets()));
                }
            }
            return byChain;
        }

        private void addPort(PortRules port) {
            var key = port.protocol() + " . " + port.number();
            if (port.bound()) {
                put("held", key, "");
            }
            if (!port.destinations().isEmpty()) {
                put(
                        port.host().isPresent() ? "bound" : "ports",
                        port.host().map(host -> host + " . ").orElse("") + key,
                        "goto " + portChain(port));
            }
            if (!port.transitTargets().isEmpty()) {
                put("passed", port.protocol() + " . " + port.transitPort(), "goto " + transitChain(port));
            }
            port.vipsThatHoldConnections()
                    .forEach(service -> put("waiting", service.toString(), Integer.toString(port.number())));
        }

        void updateTasks(NodeRules after) {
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

        void updateSmallSets(NodeRules after) {
            if (!rules.paths().equals(after.paths())) {
                var nodes = after.paths().map(OverlayPaths::nodes).orElse(Immutable.emptyMap());
                replace("nodes", nodes.values());
                replace("transits", nodes.keySet());
            }
            replace(
                    "containers",
                    after.engineSubnets().stream()
                            .map(engineSubnet -> quoted(engineSubnet.device()))
                            .toList());
            replace(
                    "guests",
                    after.engineSubnets().stream().map(EngineSubnet::subnet).toList());
            var bridges = after.bridges();
            replace(
                    "bridges",
                    bridges.stream().map(bridge -> quoted(bridge.name())).toList());
            replace("gateways", bridges.stream().map(BridgeRules::gateway).toList());
            replace(
                    "joined",
                    bridges.stream()
                            .flatMap(bridge -> bridge.standaloneRange().stream())
                            .toList());
            replace(
                    "internal",
                    bridges.stream()
                            .filter(BridgeRules::internal)
                            .map(bridge -> quoted(bridge.name()))
                            .toList());
        }
    }

    private static String serviceChain(Ipv4Address address) {
        return "service-" + address;
    }

    private static String portChain(PortRules port) {
        return "asked-" + port.protocol() + "-" + port.number()
                + port.host().map(host -> "-" + host).orElse("");
    }

    private static String transitChain(PortRules port) {
        return "passed-" + port.protocol() + "-" + port.transitPort();
    }

    private static String quoted(String device) {
        return '"' + device + '"';
    }
}
