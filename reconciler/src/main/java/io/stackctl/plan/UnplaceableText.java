package io.stackctl.plan;

import io.stackctl.plan.Refusal.Unplaceable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the error for services that cannot be placed. A reason shared by many nodes or services is printed once. */
public final class UnplaceableText {
    /** The maximum number of names listed for a shared reason. The rest are counted. */
    private static final int MAX_LISTED_NAMES = 12;

    /** The maximum number of reasons listed per service. In a large cluster, every node can have its own. */
    private static final int MAX_LISTED_REASONS = 20;

    private UnplaceableText() {}

    /** Formats all refusals, in service order. */
    public static String of(List<Unplaceable> refusals) {
        var text = new StringBuilder();
        var remaining = new ArrayList<>(refusals);
        while (!remaining.isEmpty()) {
            var first = remaining.getFirst();
            var equivalent =
                    remaining.stream().filter(other -> equivalent(first, other)).toList();
            remaining.removeIf(other -> equivalent(first, other));
            text.append(heading(equivalent)).append(':');
            lines(first).forEach(line -> text.append("\n  ").append(line));
            text.append('\n');
        }
        return text.append("  (use --allow-pending to deploy anyway)").toString();
    }

    private static boolean equivalent(Unplaceable first, Unplaceable other) {
        return first.equals(other)
                || (first.possible() == 0
                        && other.possible() == 0
                        && first.reasons().equals(other.reasons()));
    }

    private static String heading(List<Unplaceable> equivalent) {
        var first = equivalent.getFirst();
        if (first.possible() > 0) {
            return "only %d of %d tasks of service \"%s\" can be placed"
                    .formatted(first.possible(), first.wanted(), first.service());
        }
        var names = equivalent.stream()
                .map(refusal -> "\"" + refusal.service() + "\"")
                .toList();
        return "no node in the cluster can run " + (names.size() == 1 ? "service " : "services ") + formatNames(names);
    }

    /** Returns one line per reason, with the nodes that it applies to. */
    public static List<String> lines(Unplaceable refusal) {
        var lines = new ArrayList<String>();
        var reasons = refusal.reasons().stream()
                .map(Unplaceable.NodeReason::reason)
                .distinct()
                .toList();
        for (var reason : reasons.subList(0, Math.min(reasons.size(), MAX_LISTED_REASONS))) {
            var nodes = refusal.reasons().stream()
                    .filter(other -> other.reason().equals(reason))
                    .map(Unplaceable.NodeReason::node)
                    .toList();
            lines.add(formatNames(nodes) + ": " + reason);
        }
        if (reasons.size() > MAX_LISTED_REASONS) {
            lines.add("and " + (reasons.size() - MAX_LISTED_REASONS) + " more reasons on other nodes");
        }
        return List.copyOf(lines);
    }

    private static String formatNames(List<String> names) {
        return names.size() <= MAX_LISTED_NAMES
                ? String.join(", ", names)
                : names.stream().limit(MAX_LISTED_NAMES).collect(Collectors.joining(", ")) + " and "
                        + (names.size() - MAX_LISTED_NAMES) + " more";
    }
}
