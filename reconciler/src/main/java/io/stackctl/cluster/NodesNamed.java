package io.stackctl.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The nodes that match a user-supplied reference: by full ID, then by hostname, then by ID prefix. Nodes can share a
 * hostname, and a node that rejoined with an empty disk leaves its old entry behind, so an ambiguous reference is never
 * guessed.
 */
public record NodesNamed(String name, List<Node> all) {
    public NodesNamed {
        all = List.copyOf(all);
    }

    public static NodesNamed of(List<Node> nodes, String name) {
        return new NodesNamed(
                name,
                Matches.of(
                        name,
                        nodes::stream,
                        node -> node.id().value(),
                        node -> node.description().hostname()));
    }

    /** Returns the matching node, or empty if there is no match or more than one. */
    public Optional<Node> only() {
        return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
    }

    /** Returns the error for an ambiguous reference: Docker's message, followed by the candidates. */
    public Optional<String> ambiguity() {
        return all.size() < 2
                ? Optional.empty()
                : Optional.of("node " + name + " is ambiguous (" + all.size() + " matches found): "
                        + all.stream().map(NodesNamed::describe).collect(Collectors.joining(", "))
                        + "; specify the node by its ID");
    }

    private static String describe(Node node) {
        return node.id() + " (" + node.description().hostname() + ", " + lower(node.role()) + ", "
                + lower(node.status().state()) + ")";
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
