package io.stackctl.node.dataplane.routes;

import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An IPv4 route.
 *
 * @param type such as {@code unicast}, {@code throw} or {@code blackhole}
 * @param device empty if the route has none; the first one of a multipath route
 */
record Route(String table, String type, Subnet target, String device) {
    static final String MAIN = "main";
    static final String LOCAL = "local";

    private static final Set<String> TYPES =
            Set.of("local", "broadcast", "anycast", "multicast", "throw", "unreachable", "prohibit", "blackhole");

    /** Parses a line of {@code ip -4 -oneline route show table all}. */
    static Optional<Route> parse(String line) {
        var tokens = List.of(line.strip().split("\\s+", -1));
        boolean typed = TYPES.contains(tokens.getFirst()) && tokens.size() > 1;
        return prefix(tokens.get(typed ? 1 : 0))
                .map(target -> new Route(
                        valueAfter("table", tokens).orElse(MAIN),
                        typed ? tokens.getFirst() : "unicast",
                        target,
                        valueAfter("dev", tokens).orElse("")));
    }

    /** Parses a prefix as {@code ip} prints it. */
    static Optional<Subnet> prefix(String text) {
        return text.equals("default") || text.equals("all")
                ? Subnet.parse("0.0.0.0/0")
                : Subnet.parse(text.contains("/") ? text : text + "/32");
    }

    private static Optional<String> valueAfter(String keyword, List<String> tokens) {
        int index = tokens.indexOf(keyword);
        return index < 0 || index + 1 == tokens.size() ? Optional.empty() : Optional.of(tokens.get(index + 1));
    }

    /** Whether the lookup leaves this table and continues with the next rule. */
    boolean isThrow() {
        return type.equals("throw");
    }

    String text() {
        return "the " + (device.isEmpty() ? type + " " : "") + "route to " + target
                + (device.isEmpty() ? "" : " on " + device) + " in table " + table;
    }
}
