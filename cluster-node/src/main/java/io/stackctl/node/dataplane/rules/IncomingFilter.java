package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/*
 * Traffic that our table routes to tasks bypasses the host's rules for incoming packets. A host with such rules would
 * therefore be more exposed than its operator expects.
 */
/** Detects whether the host has any rules that may reject incoming connections. */
public final class IncomingFilter {
    private static final Pattern TABLE = Pattern.compile("(?m)^table (ip|ip6|inet) (\\S+) \\{");
    /** The end of a table. The table's contents are indented. */
    private static final Pattern END = Pattern.compile("(?m)^}$");

    /**
     * With --terse, nft 1.0.0 also omits the contents of inline sets, which may include jump targets. A real rule
     * cannot have an empty set, so a match means that the rules must be listed again in full.
     */
    static final Pattern EMPTY_SET = Pattern.compile("\\{ *}");

    private static final Pattern CHAIN = Pattern.compile("^\\s*chain (\\S+) \\{$");
    private static final Pattern JUMP = Pattern.compile("\\b(?:jump|goto) ([^\\s,}]+)");
    private static final Pattern REFUSAL =
            Pattern.compile("\\b(drop|reject|queue)\\b|xt target \"(REJECT|DROP|NFQUEUE|TARPIT)");

    /** Matches rules that never reject a new connection. */
    private static final Pattern INVALID_STATE = Pattern.compile("ct state (\"?invalid\"?)\\s|ctstate INVALID");

    private static final Pattern LEGACY = Pattern.compile("^-A (\\S+) (.*?)-j (\\S+)(.*)$");
    private static final Pattern LEGACY_POLICY = Pattern.compile("(?m)^-P INPUT (DROP|REJECT)");

    private IncomingFilter() {}

    /**
     * The chain that may reject incoming connections, for IPv4 and for IPv6; empty if the host accepts everything.
     * Unreadable rules count as a filter.
     */
    public record Locations(Optional<String> ipv4, Optional<String> ipv6) {}

    public static Locations find() {
        var nft = HostProgram.find("nft");
        if (nft.isEmpty()) {
            return unknown("nft is not installed");
        }
        try {
            var rules = rules(nft.get());
            return new Locations(
                    findInRuleset(rules, "ip").or(() -> findInLegacy(AcceptRules.legacy())),
                    findInRuleset(rules, "ip6").or(() -> findInLegacy(AcceptRules.legacyIpv6())));
        } catch (IOException unreadable) {
            return unknown("cannot read the firewall rules: " + unreadable.getMessage());
        }
    }

    /** Lists the rules without set contents, which are long in a large cluster and irrelevant to what is rejected. */
    static String rules(HostProgram nft) throws IOException {
        var rules = nft.list("--terse", "--stateless", "list", "ruleset");
        return EMPTY_SET.matcher(rules).find() ? nft.list("--stateless", "list", "ruleset") : rules;
    }

    private static Locations unknown(String reason) {
        return new Locations(Optional.of(reason), Optional.of(reason));
    }

    private static Optional<String> findInLegacy(Optional<HostProgram> iptables) {
        try {
            return iptables.isPresent()
                    ? findInLegacy(iptables.get().run("", "--wait", "5", "-S"))
                            .map(chain ->
                                    "chain " + chain + " of " + iptables.get().name())
                    : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.of("cannot read the firewall rules: " + unreadable.getMessage());
        }
    }

    /** {@code ruleset} is the {@code nft} listing of all tables. Our own tables do not count as a host filter. */
    static Optional<String> findInRuleset(String ruleset, String family) {
        return tables(ruleset, family).entrySet().stream()
                .flatMap(table ->
                        findInTable(table.getValue())
                                .map(chain -> "chain " + chain + " of table " + table.getKey())
                                .stream())
                .findFirst();
    }

    /** Returns the third-party tables by family and name. */
    static Map<String, String> tables(String ruleset, String family) {
        var tables = new LinkedHashMap<String, String>();
        for (var text : END.split(ruleset, -1)) {
            var table = TABLE.matcher(text);
            if (table.find()
                    && (table.group(1).equals(family) || table.group(1).equals("inet"))
                    && !TableNames.isOurs(table.group(2))) {
                tables.put(table.group(1) + " " + table.group(2), text);
            }
        }
        return tables;
    }

    /** Returns the chain that rejects incoming connections, given the output of {@code nft list table}. */
    static Optional<String> findInTable(String table) {
        var chains = chains(table);
        return findRejectingChain(inputChains(chains), chains);
    }

    /** Returns the lines of each chain by chain name. */
    static Map<String, StringBuilder> chains(String table) {
        var chains = new LinkedHashMap<String, StringBuilder>();
        var current = new StringBuilder();
        for (var line : table.split("\\R", -1)) {
            var start = CHAIN.matcher(line);
            if (start.matches()) {
                current = chains.computeIfAbsent(start.group(1), _ -> new StringBuilder());
            } else {
                current.append(line).append('\n');
            }
        }
        return chains;
    }

    /** Returns the chains attached to the input hook. */
    private static List<String> inputChains(Map<String, StringBuilder> chains) {
        return chains.entrySet().stream()
                .filter(chain -> chain.getValue().toString().contains("hook input"))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Optional<String> findRejectingChain(List<String> inputChains, Map<String, StringBuilder> chains) {
        var queue = new ArrayDeque<>(inputChains);
        var seen = new HashSet<>(inputChains);
        while (!queue.isEmpty()) {
            var name = queue.remove();
            for (var line : String.valueOf(chains.get(name)).split("\n", -1)) {
                if (REFUSAL.matcher(line).find() && !INVALID_STATE.matcher(line).find()) {
                    return Optional.of(name);
                }
                JUMP.matcher(line)
                        .results()
                        .map(next -> next.group(1))
                        .filter(seen::add)
                        .forEach(queue::add);
            }
        }
        return Optional.empty();
    }

    /** Returns the chain that rejects incoming connections, given the output of {@code iptables -S}. */
    static Optional<String> findInLegacy(String rules) {
        if (LEGACY_POLICY.matcher(rules).find()) {
            return Optional.of("INPUT");
        }
        var chains = new LinkedHashMap<String, StringBuilder>();
        for (var line : rules.split("\\R", -1)) {
            var rule = LEGACY.matcher(line);
            if (rule.matches() && !INVALID_STATE.matcher(line).find()) {
                var verdict = switch (rule.group(3)) {
                    case "DROP", "REJECT", "NFQUEUE", "TARPIT" -> "drop";
                    default -> "jump " + rule.group(3);
                };
                chains.computeIfAbsent(rule.group(1), _ -> new StringBuilder())
                        .append(verdict)
                        .append('\n');
            }
        }
        return findRejectingChain(List.of("INPUT"), chains);
    }
}
