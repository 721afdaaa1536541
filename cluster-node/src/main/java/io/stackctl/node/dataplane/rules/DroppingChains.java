package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.ConnectionMark;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/*
 * A packet must pass every table, and our accept rule is only in the iptables table. This class traces the first
 * datagram of a flow through the other tables. A rule counts only if all its conditions are known for that datagram.
 * Bans of single addresses therefore raise no alarm, while a chain that accepts by interface or sender and drops the
 * rest is reported as possibly dropping.
 */
/** Finds third-party chains that may drop containers' DNS queries or tunnel traffic from other nodes. */
final class DroppingChains {
    /** This table is skipped because it contains the rule from {@link AcceptRules}. */
    private static final String IPTABLES = "ip filter";

    /**
     * This table is skipped because the engine puts its bridges into an accepting zone, and the tunnel is tested with
     * real packets.
     */
    private static final String FIREWALLD = "inet firewalld";

    private static final Pattern PORTS = Pattern.compile("\\b(?:udp|th) dport (\\{[^}]*}|[\\d-]+)");
    private static final Pattern RANGE = Pattern.compile("(\\d+)(?:-(\\d+))?");

    /** Conditions that match the first datagram of every flow, and statements that do not affect the verdict. */
    private static final Pattern NEUTRAL_CLAUSES = Pattern.compile(String.join(
            "|",
            "(comment|prefix) \"[^\"]*\"",
            "\\bcounter\\b( packets \\d+ bytes \\d+)?",
            "\\blog\\b",
            "ct state \\S*new\\S*",
            "(meta l4proto|ip protocol) (udp|\\{[^}]*udp[^}]*})"));

    private enum Verdict {
        ACCEPT,
        DROP,
        NONE
    }

    private final Map<String, StringBuilder> chains;
    private final int port;
    private final Set<String> seen = new HashSet<>();

    private DroppingChains(Map<String, StringBuilder> chains, int port) {
        this.chains = chains;
        this.port = port;
    }

    /** Returns one user-facing line per chain. {@code ruleset} is the {@code nft} listing of all tables. */
    static List<String> find(String ruleset, int resolverPort, Optional<Integer> tunnelPort) {
        var found = new ArrayList<String>();
        var tables = IncomingFilter.tables(ruleset, "ip");
        tables.keySet().removeAll(Set.of(IPTABLES, FIREWALLD));
        tables.forEach((table, text) -> {
            var chains = IncomingFilter.chains(text);
            for (var chain : IncomingFilter.inputChains(chains)) {
                var blocked = new ArrayList<String>();
                if (new DroppingChains(chains, resolverPort).drops(chain)) {
                    blocked.add("the resolver (port " + resolverPort + ")");
                }
                tunnelPort
                        .filter(port -> new DroppingChains(chains, port).drops(chain))
                        .ifPresent(port -> blocked.add("the tunnel (UDP port " + port + ")"));
                if (!blocked.isEmpty()) {
                    found.add("chain %s of table %s may drop traffic to %s"
                            .formatted(chain, table, String.join(" and ", blocked)));
                }
            }
        });
        return found;
    }

    private boolean drops(String chain) {
        return switch (traverse(chain)) {
            case ACCEPT -> false;
            case DROP -> true;
            case NONE -> String.valueOf(chains.get(chain)).contains("policy drop");
        };
    }

    private Verdict traverse(String chain) {
        if (!seen.add(chain)) {
            return Verdict.NONE;
        }
        return String.valueOf(chains.get(chain))
                .lines()
                .map(line -> NEUTRAL_CLAUSES.matcher(line).replaceAll("").strip())
                .takeWhile(rule -> !rule.equals("return"))
                .map(this::verdict)
                .filter(verdict -> verdict != Verdict.NONE)
                .findFirst()
                .orElse(Verdict.NONE);
    }

    /** A rule that names our port or mark is assumed to be meant for our traffic, whatever its other conditions. */
    private Verdict verdict(String rule) {
        boolean matchesOurTraffic = namesPort(rule) || rule.contains(ConnectionMark.text(ConnectionMark.OURS));
        if (rule.equals("accept") || (matchesOurTraffic && rule.endsWith(" accept"))) {
            return Verdict.ACCEPT;
        }
        var rest = matchesOurTraffic ? PORTS.matcher(rule).replaceAll("").strip() : rule;
        if (rest.equals("drop") || rest.startsWith("reject")) {
            return Verdict.DROP;
        }
        var next = IncomingFilter.JUMP.matcher(rest);
        return next.matches() ? traverse(next.group(1)) : Verdict.NONE;
    }

    private boolean namesPort(String rule) {
        return PORTS.matcher(rule)
                .results()
                .flatMap(ports -> RANGE.matcher(ports.group(1)).results())
                .anyMatch(range -> Integer.parseInt(range.group(1)) <= port
                        && port <= Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
    }
}
