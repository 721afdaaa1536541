package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.rules.FilterRule.Action;
import io.stackctl.node.dataplane.rules.FilterRule.Condition;
import io.stackctl.node.dataplane.rules.FilterRule.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses the output of {@code iptables -S}. */
final class IptablesListing {
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern OPTION = Pattern.compile("(?<!\\S)(! )?(-\\S+)(?: ([^-!\\s]\\S*))?");

    private IptablesListing() {}

    static FilterHook parse(String program, String listing, String builtInChain) {
        var chains = new HashMap<String, List<FilterRule>>();
        for (var line : listing.lines().toList()) {
            var words = line.split(" ", 3);
            if (words.length == 3 && words[0].equals("-A")) {
                chains.computeIfAbsent(words[1], _ -> new ArrayList<>()).add(rule(words[2]));
            }
        }
        boolean drops = listing.lines().anyMatch(("-P " + builtInChain + " DROP")::equals);
        return new FilterHook(FilterHook.Syntax.IPTABLES, program, builtInChain, drops, chains);
    }

    private static FilterRule rule(String text) {
        var conditions = new ArrayList<Condition>();
        var module = "";
        var option = OPTION.matcher(QUOTED.matcher(text).replaceAll("text"));
        while (option.find()) {
            var value = Optional.ofNullable(option.group(3)).orElse("");
            switch (option.group(2)) {
                case "-j" -> {
                    return new FilterRule(conditions, action(value), value);
                }
                case "-g" -> {
                    return new FilterRule(conditions, Action.GOTO, value);
                }
                case "-m" -> module = value;
                case "--comment" -> {}
                default ->
                    conditions.add(new Condition(
                            field(module, option.group(2)),
                            option.group(1) != null,
                            List.of(value.replace(':', '-').replace('+', '*').split(",", -1))));
            }
        }
        return new FilterRule(conditions, Action.CONTINUE, "");
    }

    private static Field field(String module, String option) {
        return switch (option) {
            case "-p" -> Field.PROTOCOL;
            case "--dport", "--dports" -> Field.PORT;
            case "--state", "--ctstate" -> Field.STATE;
            case "--mark" -> module.equals("connmark") ? Field.CONNECTION_MARK : Field.UNKNOWN;
            case "-s", "--src-range" -> Field.SOURCE;
            case "--dst-type", "--pkt-type" -> Field.ADDRESS_TYPE;
            case "-i" -> Field.INPUT_DEVICE;
            case "-o" -> Field.OUTPUT_DEVICE;
            default -> Field.UNKNOWN;
        };
    }

    /** A target without a verdict, such as LOG, acts like a jump to an empty chain. */
    private static Action action(String target) {
        return switch (target) {
            case "ACCEPT" -> Action.ACCEPT;
            case "DROP", "REJECT", "TARPIT" -> Action.DROP;
            case "RETURN" -> Action.RETURN;
            case "QUEUE", "NFQUEUE", "SYNPROXY" -> Action.UNKNOWN;
            default -> Action.JUMP;
        };
    }
}
