package io.stackctl.schedule;

import io.stackctl.cluster.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The nodes partitioned by label values, with one level per spread preference. Shared by all task groups that spread
 * over the same labels.
 */
final class Partition {
    private final String label;
    private final List<Partition> parts;
    private final List<NodeLoad> nodes;

    private Partition(String label, List<Partition> parts, List<NodeLoad> nodes) {
        this.label = label;
        this.parts = List.copyOf(parts);
        this.nodes = new ArrayList<>(nodes);
    }

    /** The value that these nodes share for the parent level's label. */
    String label() {
        return label;
    }

    /** The subpartitions in label order. Empty on the last level. */
    List<Partition> parts() {
        return parts;
    }

    /**
     * The nodes of a last-level partition, those with the fewest tasks first. The list is valid until the next call. It
     * is sorted in place and reused for the next task group, because sorting a nearly sorted list takes linear time.
     */
    List<NodeLoad> byLoad() {
        nodes.sort(NodeLoad::compareLoad);
        return nodes;
    }

    /** As in Docker, tasks can be spread only over labels. Other descriptors are ignored. */
    static Partition of(List<NodeLoad> nodes, List<String> preferences) {
        var readers = preferences.stream()
                .flatMap(descriptor -> Constraints.label(descriptor).stream())
                .toList();
        return of("", nodes, readers, 0);
    }

    private static Partition of(String label, List<NodeLoad> nodes, List<Function<Node, String>> readers, int depth) {
        if (depth == readers.size()) {
            return new Partition(label, List.of(), nodes);
        }
        var byValue = new TreeMap<String, List<NodeLoad>>();
        for (var node : nodes) {
            byValue.computeIfAbsent(readers.get(depth).apply(node.node()), _ -> new ArrayList<>())
                    .add(node);
        }
        var parts = new ArrayList<Partition>();
        byValue.forEach((value, part) -> parts.add(of(value, part, readers, depth + 1)));
        return new Partition(label, parts, List.of());
    }
}
