package io.stackctl.node.dataplane.routes;

import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/*
 * The lookup is modeled here because "ip route get" responds with the local table for a network's gateway and virtual
 * IPs, and does not name the rule that matched.
 */
/** The host's IPv4 routing rules and the routes of all its tables, in the kernel's order. */
record RoutingPolicy(List<RoutingRule> rules, List<Route> routes) {
    private static final Subnet LOOPBACK = Subnet.parse("127.0.0.0/8").orElseThrow();

    /** The number of addresses of a subnet that are looked up. */
    private static final int MAX_SAMPLES = 64;

    /**
     * Why packets to a network do not reach its interface.
     *
     * @param cause the route or rule that diverts them
     * @param priority the priority of the matching rule; empty if the route is in the main table
     */
    record Diversion(String cause, Optional<Integer> priority) {}

    static RoutingPolicy parse(String rules, String routes) {
        return new RoutingPolicy(
                rules.lines().flatMap(line -> RoutingRule.parse(line).stream()).toList(),
                routes.lines().flatMap(line -> Route.parse(line).stream()).toList());
    }

    /**
     * Returns the ranges that the host routes outside the main table. Reject routes count, because the route of a new
     * network takes precedence over a wider one only within the main table.
     *
     * @param isClusterDevice whether an interface belongs to the cluster
     */
    List<Subnet> rangesOutsideMain(Predicate<String> isClusterDevice) {
        Set<String> tables = rules.stream()
                .flatMap(rule -> rule.table().stream())
                .filter(table -> !table.equals(Route.MAIN))
                .collect(Collectors.toSet());
        var routeRanges = routes.stream()
                .filter(route ->
                        tables.contains(route.table()) && !route.isThrow() && !isClusterDevice.test(route.device()))
                // Skip the host's own addresses (/32 routes in the local table), which are reported separately.
                .filter(route ->
                        !route.table().equals(Route.LOCAL) || route.target().prefix() < Integer.SIZE)
                .map(Route::target);
        var ruleRanges = rules.stream()
                .filter(rule -> !rule.inverted()
                        && (rule.rejects()
                                || rule.table().filter(tables::contains).isPresent()))
                .flatMap(rule -> rule.ranges().stream());
        // Omit rules for the cluster's own subnets: an operator may deliberately route a cluster network's traffic with
        // a dedicated rule or table.
        var networks = routes.stream()
                .filter(route -> isClusterDevice.test(route.device()))
                .map(Route::target)
                .collect(Collectors.toSet());
        return Stream.concat(routeRanges, ruleRanges.filter(range -> !networks.contains(range)))
                .filter(range -> range.prefix() > 0 && !LOOPBACK.contains(range.base()))
                .distinct()
                .toList();
    }

    /** Returns the subnet that the main table routes to the interface. */
    Optional<Subnet> subnetOf(String device) {
        return routes.stream()
                .filter(route ->
                        route.table().equals(Route.MAIN) && route.device().equals(device))
                .map(Route::target)
                .findFirst();
    }

    /** Returns what keeps packets to any part of the subnet from reaching the interface. */
    Optional<Diversion> diversion(Subnet subnet, String device) {
        var relevant = routes.stream()
                .filter(route ->
                        route.target().overlaps(subnet) && !route.table().equals(Route.LOCAL))
                .toList();
        var parts = Stream.concat(
                relevant.stream().map(Route::target), rules.stream().flatMap(rule -> rule.ranges().stream()));
        return Stream.concat(Stream.of(subnet), parts)
                .map(Subnet::base)
                .filter(subnet::contains)
                .distinct()
                .limit(MAX_SAMPLES)
                .flatMap(address -> lookUp(address, device, relevant).stream())
                .findFirst();
    }

    private Optional<Diversion> lookUp(Ipv4Address address, String device, List<Route> relevant) {
        int minPriority = 0;
        for (var rule : rules) {
            if (rule.priority() < minPriority || !rule.matches(address)) {
                continue;
            }
            if (rule.rejects()) {
                return Optional.of(new Diversion("routing rule " + rule.priority(), Optional.of(rule.priority())));
            }
            minPriority = rule.jump().orElse(minPriority);
            var found = rule.table()
                    .flatMap(table -> longestMatch(address, table, relevant))
                    .filter(route -> !route.isThrow() && !rule.suppresses(route));
            if (found.isPresent()) {
                return found.filter(route -> !route.device().equals(device))
                        .map(route -> new Diversion(
                                route.text(),
                                route.table().equals(Route.MAIN) ? Optional.empty() : Optional.of(rule.priority())));
            }
        }
        return Optional.empty();
    }

    /** Of routes with the same prefix, the kernel lists the preferred one first. */
    private static Optional<Route> longestMatch(Ipv4Address address, String table, List<Route> relevant) {
        return relevant.stream()
                .filter(route -> route.table().equals(table) && route.target().contains(address))
                .reduce((best, route) -> route.target().prefix() > best.target().prefix() ? route : best);
    }
}
