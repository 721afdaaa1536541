package io.stackctl.plan;

import io.stackctl.plan.Refusal.Unplaceable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the error for services that cannot be placed. A reason shared by many nodes or services is printed once. */
public final class UnplaceableText {
    /** The maximum number of names listed for a shared reason. The rest are counted. */
    private static final int NAMES = 12;

    /** The maximum number of reasons listed per service. In a large cluster, every node can have its own. */
    private static final int REASONS = 20;

    private UnplaceableText() {}

    /** Formats all refusals, in service order. */
    public static String of(List<Unplaceable> all) {
        var text = new StringBuilder();
        var left = new ArrayList<>(all);
        while (!left.isEmpty()) {
            var first = left.getFirst();
            var equivalent =
                    left.stream().filter(other -> equivalent(first, other)).toList();
            left.removeIf(other -> equivalent(first, other));
            text.append(head(equivalent)).append(':');
            lines(first).forEach(line -> text.append("\n  ").append(line));
            text.append('\n');
        }
        return text.append("  (use --allow-pending to deploy anyway)").toString();
    }

    private static boolean equivalent(Unplaceable one, Unplaceable other) {
        return one.equals(other)
                || (one.possible() == 0
                        && other.possible() == 0
                        && one.reasons().equals(other.reasons()));
    }

    private static String head(List<Unplaceable> equivalent) {
        var one = equivalent.getFirst();
        if (one.possible() > 0) {
            return "only %d of %d tasks of service \"%s\" can be placed"
                    .formatted(one.possible(), one.wanted(), one.service());
        }
        var names = equivalent.stream()
                .map(refusal -> "\"" + refusal.service() + "\"")
                .toList();
        return "no node in the cluster can run " + (names.size() == 1 ? "service " : "services ") + named(names);
    }

    /** Returns one line per reason, with the nodes that it applies to. */
    public static List<String> lines(Unplaceable refusal) {
        var lines = new ArrayList<String>();
        var reasons = refusal.reasons().stream()
                .map(Unplaceable.NodeReason::reason)
                .distinct()
                .toList();
        for (var reason : reasons.subList(0, Math.min(reasons.size(), REASONS))) {
            var nodes = refusal.reasons().stream()
                    .filter(other -> other.reason().equals(reason))
                    .map(Unplaceable.NodeReason::node)
                    .toList();
            lines.add(named(nodes) + ": " + reason);
        }
        if (reasons.size() > REASONS) {
            lines.add("and " + (reasons.size() - REASONS) + " more reasons on other nodes");
        }
        return List.copyOf(lines);
    }

    private static String named(List<String> names) {
        return names.size() <= NAMES
                ? String.join(", ", names)
                : names.stream().limit(NAMES).collect(Collectors.joining(", ")) + " and " + (names.size() - NAMES)
                        + " more";
    }
}
