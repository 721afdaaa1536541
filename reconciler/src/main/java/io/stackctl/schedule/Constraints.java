package io.stackctl.schedule;

import io.stackctl.cluster.Node;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Placement;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Evaluates placement constraints. The rules follow Docker's constraint matcher: an unknown key or a malformed {@code
 * node.ip} matches no node, regardless of the operator, and a missing label is the empty string.
 */
public final class Constraints {
    private static final String NODE_LABEL = "node.labels.";
    private static final String ENGINE_LABEL = "engine.labels.";

    private Constraints() {}

    public static boolean match(List<Constraint> constraints, Node node) {
        for (var constraint : constraints) {
            if (!matches(constraint, node)) {
                return false;
            }
        }
        return true;
    }

    public static boolean matches(Constraint constraint, Node node) {
        return matcher(constraint).test(node);
    }

    /** The nodes that the constraints and the platforms allow. */
    public static Predicate<Node> allowed(Placement placement) {
        return all(placement.constraints()).and(node -> Filters.supportsPlatform(placement, node));
    }

    /** Like {@link #match}, but resolves the keys once, for use on many nodes. */
    public static Predicate<Node> all(List<Constraint> constraints) {
        Predicate<Node> all = _ -> true;
        for (Constraint constraint : constraints) {
            all = all.and(matcher(constraint));
        }
        return all;
    }

    private static Predicate<Node> matcher(Constraint constraint) {
        if (constraint.key().equalsIgnoreCase("node.ip")) {
            return ipMatcher(constraint);
        }
        boolean equal = constraint.operator() == Constraint.Operator.EQUAL;
        return reader(constraint.key())
                .<Predicate<Node>>map(
                        reader -> node -> reader.apply(node).equalsIgnoreCase(constraint.value()) == equal)
                .orElse(_ -> false);
    }

    /** The node's value for the key, which is an empty string if unset. Empty if the key is unknown. */
    static Optional<String> value(String key, Node node) {
        return reader(key).map(reader -> reader.apply(node));
    }

    private static Optional<Function<Node, String>> reader(String key) {
        return switch (key.toLowerCase(Locale.ROOT)) {
            case "node.id" -> Optional.of(node -> node.id().value());
            case "node.hostname" -> Optional.of(node -> node.description().hostname());
            case "node.ip" -> Optional.of(node -> host(node.status().address()));
            case "node.role" -> Optional.of(node -> node.role() == Node.Role.MANAGER ? "manager" : "worker");
            case "node.platform.os" ->
                Optional.of(node -> node.description().platform().os());
            case "node.platform.arch" ->
                Optional.of(node -> node.description().platform().architecture());
            default -> label(key);
        };
    }

    /** Reads a node or engine label; the label's own name is the only part that is case-sensitive. */
    static Optional<Function<Node, String>> label(String key) {
        if (hasPrefix(key, NODE_LABEL)) {
            var name = key.substring(NODE_LABEL.length());
            return Optional.of(node -> labelValue(node.labels(), name));
        }
        if (hasPrefix(key, ENGINE_LABEL)) {
            var name = key.substring(ENGINE_LABEL.length());
            return Optional.of(node -> node.description()
                    .engine()
                    .map(engine -> labelValue(engine.labels(), name))
                    .orElse(""));
        }
        return Optional.empty();
    }

    /** Whether the node has a value for a descriptor such as {@code node.labels.zone}. False if it names no label. */
    public static boolean hasLabel(Node node, String descriptor) {
        return label(descriptor).filter(reader -> !reader.apply(node).isEmpty()).isPresent();
    }

    private static String labelValue(SortedMap<String, String> labels, String name) {
        return labels.getOrDefault(name, "");
    }

    private static boolean hasPrefix(String key, String prefix) {
        return key.length() > prefix.length() && key.regionMatches(true, 0, prefix, 0, prefix.length());
    }

    private static Predicate<Node> ipMatcher(Constraint constraint) {
        var wanted = IpRange.parse(constraint.value());
        boolean equal = constraint.operator() == Constraint.Operator.EQUAL;
        return wanted.<Predicate<Node>>map(range -> node -> equal
                        == IpRange.parse(host(node.status().address()))
                                .map(range::contains)
                                .orElse(false))
                .orElse(_ -> false);
    }

    /** Strips the port, if any, from an address such as {@code 10.0.0.1:2377} or {@code [fe80::1]:2377}. */
    private static String host(String address) {
        if (address.startsWith("[")) {
            int end = address.indexOf(']');
            return end < 0 ? address : address.substring(1, end);
        }
        int colon = address.indexOf(':');
        return colon >= 0 && colon == address.lastIndexOf(':') ? address.substring(0, colon) : address;
    }
}
