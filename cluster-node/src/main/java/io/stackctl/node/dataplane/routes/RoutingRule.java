package io.stackctl.node.dataplane.routes;

import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An IPv4 policy routing rule.
 *
 * @param options its keywords with their arguments; a keyword without an argument has an empty one
 */
record RoutingRule(int priority, Map<String, String> options) {
    private static final Pattern LINE = Pattern.compile("(\\d{1,9}):\\s+(.+)");
    private static final Set<String> WITH_ARGUMENT =
            Set.of("from", "to", "lookup", "goto", "suppress_prefixlength", "proto", "realms");
    private static final Set<String> REJECTIONS = Set.of("blackhole", "unreachable", "prohibit");

    /** Stands for every selector that only some packets meet, such as a mark, an interface, a port or a user. */
    private static final String SELECTIVE = "selective";

    RoutingRule {
        options = Map.copyOf(options);
    }

    /** Parses a line of {@code ip -4 rule show}. */
    static Optional<RoutingRule> parse(String line) {
        var parts = LINE.matcher(line.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        var options = new HashMap<String, String>();
        var tokens = List.of(parts.group(2).split("\\s+", -1)).iterator();
        while (tokens.hasNext()) {
            var token = tokens.next();
            if (WITH_ARGUMENT.contains(token) && tokens.hasNext()) {
                options.put(token, tokens.next());
            } else {
                options.put(token.equals("not") || REJECTIONS.contains(token) ? token : SELECTIVE, "");
            }
        }
        return Optional.of(new RoutingRule(Integer.parseInt(parts.group(1)), options));
    }

    Optional<String> table() {
        return Optional.ofNullable(options.get("lookup"));
    }

    boolean rejects() {
        return REJECTIONS.stream().anyMatch(options::containsKey);
    }

    /** The priority at which evaluation continues. */
    Optional<Integer> jump() {
        return number("goto");
    }

    /** Whether the rule ignores this result of its lookup, as wg-quick's rule ignores the main default route. */
    boolean suppresses(Route route) {
        return number("suppress_prefixlength")
                .filter(length -> route.target().prefix() <= length)
                .isPresent();
    }

    private Optional<Integer> number(String keyword) {
        return Optional.ofNullable(options.get(keyword))
                .filter(text -> text.matches("\\d{1,9}"))
                .map(Integer::parseInt);
    }

    /** The source and destination ranges that the rule names. */
    List<Subnet> ranges() {
        return List.of("from", "to").stream()
                .flatMap(keyword -> Optional.ofNullable(options.get(keyword)).flatMap(Route::prefix).stream())
                .filter(range -> range.prefix() > 0)
                .toList();
    }

    boolean inverted() {
        return options.containsKey("not");
    }

    /** Whether the rule applies to an unmarked packet whose source and destination are both this address. */
    boolean matches(Ipv4Address address) {
        boolean selected =
                !options.containsKey(SELECTIVE) && ranges().stream().allMatch(range -> range.contains(address));
        return selected != inverted();
    }
}
