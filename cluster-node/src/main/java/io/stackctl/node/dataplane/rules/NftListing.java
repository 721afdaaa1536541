package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.rules.FilterRule.Action;
import io.stackctl.node.dataplane.rules.FilterRule.Condition;
import io.stackctl.node.dataplane.rules.FilterRule.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the output of {@code nft list table}. */
final class NftListing {
    private static final Pattern NAMED_SET = Pattern.compile("\\bset (\\S+) \\{[^{}]*elements = (\\{[^}]*})");
    private static final Pattern VERDICT_MAP = Pattern.compile("(.*) vmap \\{([^}]*)}");
    private static final Pattern VERDICT = Pattern.compile("(?:^| )(accept|drop|return|reject|jump|goto)(?: (.*))?$");

    /** Verdicts that are not in the rule's own line. */
    private static final Pattern UNKNOWN_VERDICT = Pattern.compile("(?:^| )(?:vmap|queue|synproxy|xt target)\\b|\\{$");

    private static final Pattern NEUTRAL = Pattern.compile(
            "(?<!\\S)(?:(?:comment|prefix|name) \"[^\"]*\"|packets \\d+ bytes \\d+|counter|log|level \\w+)(?!\\S)");

    /** A header field implies its protocol. */
    private static final Pattern HEADER = Pattern.compile(
            "(?<!\\S)(tcp|udp|sctp|icmp|icmpv6|igmp|ip6) (?:[sd]port|[sd]addr|type|code|flags|nexthdr)\\b");

    private static final Map<Field, Pattern> CONDITIONS = Map.of(
            Field.FAMILY, condition("meta nfproto|meta protocol"),
            Field.PROTOCOL, condition("meta l4proto|ip protocol"),
            Field.PORT, condition("(?:tcp|udp|th) dport"),
            Field.STATE, condition("ct state|ct status"),
            Field.CONNECTION_MARK, condition("ct mark(?: & \\S+)?"),
            Field.SOURCE, condition("ip saddr"),
            Field.ADDRESS_TYPE, condition("fib daddr type|meta pkttype"),
            Field.INPUT_DEVICE, condition("iifname|iif"),
            Field.OUTPUT_DEVICE, condition("oifname|oif"));

    /** Concatenations, comparisons and bit operations, except on a mark, which change what a condition means. */
    private static final Pattern OPERATOR = Pattern.compile("(?<!ct mark) (?:[.&!]|[<>]=?) ");

    private final Map<String, String> sets = new HashMap<>();

    private NftListing(String listing) {
        NAMED_SET.matcher(listing).results().forEach(set -> sets.put("@" + set.group(1), set.group(2)));
    }

    private static Pattern condition(String selector) {
        return Pattern.compile("(?<!\\S)(?:" + selector + ") (?:(!=) |== )?(\\{[^}]*}|\\S+)");
    }

    /** Returns the table's filter chains at the hook. */
    static List<FilterHook> parse(String table, String listing, String hook) {
        var parser = new NftListing(listing);
        var texts = IncomingFilter.chains(listing);
        var chains = new HashMap<String, List<FilterRule>>();
        texts.forEach((name, text) ->
                chains.put(name, text.toString().lines().flatMap(parser::rules).toList()));
        var hooks = new ArrayList<FilterHook>();
        texts.forEach((name, text) -> {
            if (text.indexOf("type filter hook " + hook) >= 0) {
                hooks.add(new FilterHook(
                        FilterHook.Syntax.NFTABLES, table, name, text.indexOf("policy drop;") >= 0, chains));
            }
        });
        return hooks;
    }

    /** A verdict map becomes one rule for each entry. */
    private Stream<FilterRule> rules(String line) {
        var text = NEUTRAL.matcher(line).replaceAll("").strip();
        var map = VERDICT_MAP.matcher(text);
        if (!map.matches()) {
            return Stream.of(rule(text));
        }
        return Stream.of(map.group(2).split(",", -1))
                .map(entry -> rule(map.group(1) + " " + entry.strip().replace(" : ", " ")));
    }

    private FilterRule rule(String text) {
        var unknown = UNKNOWN_VERDICT.matcher(text);
        if (unknown.find()) {
            return new FilterRule(conditions(text.substring(0, unknown.start())), Action.UNKNOWN, "");
        }
        var verdict = VERDICT.matcher(text);
        if (!verdict.find()) {
            return new FilterRule(List.of(), Action.CONTINUE, "");
        }
        var action = verdict.group(1).equals("reject")
                ? Action.DROP
                : Action.valueOf(verdict.group(1).toUpperCase(Locale.ROOT));
        return new FilterRule(
                conditions(text.substring(0, verdict.start())),
                action,
                Optional.ofNullable(verdict.group(2)).orElse(""));
    }

    private List<Condition> conditions(String text) {
        var conditions = new ArrayList<Condition>();
        HEADER.matcher(text)
                .results()
                .forEach(header -> conditions.add(new Condition(Field.PROTOCOL, false, List.of(header.group(1)))));
        var rest = text;
        if (!OPERATOR.matcher(text).find()) {
            for (var known : CONDITIONS.entrySet()) {
                known.getValue()
                        .matcher(text)
                        .results()
                        .forEach(found -> conditions.add(
                                new Condition(known.getKey(), found.group(1) != null, values(found.group(2)))));
                rest = known.getValue().matcher(rest).replaceAll("");
            }
        }
        if (!rest.isBlank()) {
            conditions.add(Condition.UNKNOWN);
        }
        return conditions;
    }

    private List<String> values(String text) {
        return List.of(sets.getOrDefault(text, text).replaceAll("[{}\"\\s]", "").split(",", -1));
    }
}
