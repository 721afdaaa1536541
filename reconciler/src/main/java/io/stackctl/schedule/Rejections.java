package io.stackctl.schedule;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Explains in Docker's wording why no node can run a task, by counting the nodes that each filter rejected. */
final class Rejections {
    private Rejections() {}

    /** Such as {@code no suitable node (insufficient resources on 2 nodes; 1 node not available for new tasks)}. */
    static String summarize(Demand demand, Collection<NodeCandidate> candidates) {
        var counts = new EnumMap<Filter, Integer>(Filter.class);
        for (var candidate : candidates) {
            Filters.firstRejecting(demand, candidate).ifPresent(filter -> counts.merge(filter, 1, Integer::sum));
        }
        if (counts.isEmpty()) {
            return "no suitable node";
        }
        return byCountDescending(counts).stream()
                .map(entry -> entry.getKey().explain(entry.getValue()))
                .collect(Collectors.joining("; ", "no suitable node (", ")"));
    }

    /**
     * The reason for a task that is bound to one node, without the {@code no suitable node} prefix. Empty if the node
     * accepts the task.
     */
    static String of(Demand demand, NodeCandidate candidate) {
        return Filters.firstRejecting(demand, candidate)
                .map(filter -> filter.explain(1))
                .orElse("");
    }

    /** Filters that rejected the same number of nodes stay in pipeline order. */
    private static List<Map.Entry<Filter, Integer>> byCountDescending(EnumMap<Filter, Integer> counts) {
        var entries = new ArrayList<>(counts.entrySet());
        entries.sort(Comparator.comparingInt((Map.Entry<Filter, Integer> entry) -> -entry.getValue()));
        return entries;
    }
}
