package io.stackctl.node.dataplane.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The rules of the host's filter table, by chain. */
final class FilterChains {
    private static final Pattern RULE = Pattern.compile("(?m)^-A (\\S+) ?(.*)$");
    private static final Pattern COMMENT = Pattern.compile("-m comment --comment (\"[^\"]*\"|\\S+) ");

    /** Matches a rule that selects neither a sender nor a port, and captures its target. */
    private static final Pattern CATCH_ALL = Pattern.compile(
            "(?:(?:! )?-i \\S+ |-[pm] (?:tcp|udp) |-m (?:state --|conntrack --ct)state \\S*NEW\\S* )*-[jg] (\\S+).*");

    private final Map<String, List<String>> chains = new HashMap<>();

    /** {@code listing} is the output of {@code iptables -S}. */
    FilterChains(String listing) {
        RULE.matcher(listing)
                .results()
                .forEach(rule -> chains.computeIfAbsent(rule.group(1), _ -> new ArrayList<>())
                        .add(rule.group(2).strip()));
    }

    List<String> rules(String chain) {
        return chains.getOrDefault(chain, List.of());
    }

    /**
     * Returns the 1-based number of the first rule ahead of {@code before} that rejects all remaining traffic, directly
     * or in a chain that it jumps to.
     */
    OptionalInt firstBlockingRule(String chain, String before) {
        var rules = rules(chain);
        var seen = new HashSet<String>();
        return IntStream.rangeClosed(1, rules.indexOf(before))
                .filter(number -> refusesAll(rules.get(number - 1), seen))
                .findFirst();
    }

    private boolean refusesAll(String rule, Set<String> seen) {
        var catchAll = CATCH_ALL.matcher(COMMENT.matcher(rule).replaceAll(""));
        if (!catchAll.matches()) {
            return false;
        }
        var target = catchAll.group(1);
        if (target.equals("DROP") || target.equals("REJECT")) {
            return true;
        }
        // Rules after a RETURN rule do not apply to all traffic.
        return seen.add(target)
                && rules(target).stream()
                        .takeWhile(next -> !next.endsWith("-j RETURN"))
                        .anyMatch(next -> refusesAll(next, seen));
    }
}
