package io.stackctl.schedule;

import io.stackctl.cluster.SpecVersion;
import java.util.BitSet;
import java.util.TreeMap;

/** Counts one service's tasks and recent failures per node. Nodes are identified by their index in ID order. */
final class ServiceLoad {
    private final TreeMap<Integer, Integer> tasks = new TreeMap<>();
    private final TreeMap<SpecVersion, TreeMap<Integer, Integer>> failures = new TreeMap<>();
    private final TreeMap<Integer, Integer> departing = new TreeMap<>();
    private final BitSet used = new BitSet();
    private final BitSet replacedOn = new BitSet();

    /** How many of the node's tasks do not count toward the spread. */
    int departing(int node) {
        return departing.getOrDefault(node, 0);
    }

    void addDeparting(int node, int count) {
        departing.merge(node, count, Integer::sum);
    }

    /** Whether the task that is being placed replaces one on this node. */
    boolean replacesOn(int node) {
        return replacedOn.get(node);
    }

    void setReplacesOn(int node, boolean replaces) {
        replacedOn.set(node, replaces);
    }

    int tasks(int node) {
        return hasUsed(node) ? tasks.getOrDefault(node, 0) : 0;
    }

    /** Whether a task or a failure was counted on the node, even if the task has been removed since. */
    boolean hasUsed(int node) {
        return used.get(node);
    }

    int failures(SpecVersion version, int node) {
        if (!hasUsed(node)) {
            return 0;
        }
        var counts = failures.get(version);
        return counts == null ? 0 : counts.getOrDefault(node, 0);
    }

    void add(int node, int count) {
        used.set(node);
        tasks.merge(node, count, Integer::sum);
    }

    void addFailures(SpecVersion version, int node, int count) {
        used.set(node);
        failures.computeIfAbsent(version, _ -> new TreeMap<>()).merge(node, count, Integer::sum);
    }
}
