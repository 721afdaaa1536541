package io.stackctl.schedule;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assigns tasks to nodes: first the tasks bound to a node, then the others, group by group. A service's tasks are
 * spread over the nodes that pass all filters. Ties are broken by node ID, so the result is deterministic. The rules
 * follow Docker's scheduler.
 */
public final class Scheduler {
    private Scheduler() {}

    /** Places as many tasks as possible, and updates the loads accordingly. */
    public static Placements place(NodeLoads loads, List<Group> groups) {
        var nodes = new TreeMap<TaskKey, NodeId>();
        var reasons = new TreeMap<TaskKey, String>();
        for (var group : groups) {
            placeBound(loads, group, nodes, reasons);
        }
        for (var group : groups) {
            placeUnbound(loads, group, nodes, reasons);
        }
        return new Placements(nodes, reasons);
    }

    /** Places one task on the best of the eligible nodes, and adds it to the loads. Empty if none can take it. */
    public static Optional<NodeId> placeOne(NodeLoads loads, SpecKey spec, Predicate<NodeId> eligible) {
        return spread(loads, spec, loads.demand(spec), eligible, 1).stream().findFirst();
    }

    /**
     * Places up to {@code count} tasks and returns their nodes. The ranking of candidates applies only within a branch
     * of the spread preferences, so a first pass keeps tasks out of branches in which every node is avoided, for
     * example because it reports a node condition.
     */
    private static List<NodeId> spread(
            NodeLoads loads, SpecKey spec, Demand demand, Predicate<NodeId> eligible, int count) {
        var preferences = demand.placement().preferences();
        var candidates = loads.candidatesFor(spec);
        var suitable = loads.suitableNodes(spec, demand)
                .and(load -> eligible.test(load.node().id()));
        var passes = loads.anyImpaired() && !preferences.isEmpty()
                ? List.of(suitable.and(load -> candidates.of(load).preferred()), suitable)
                : List.of(suitable);
        var chosen = new ArrayList<NodeId>();
        for (var pass : passes) {
            var root = SpreadBranch.build(loads.partition(preferences), candidates, pass);
            for (var candidate = root.place(demand); candidate.isPresent(); candidate = root.place(demand)) {
                chosen.add(candidate.get().node().id());
                if (chosen.size() == count) {
                    return chosen;
                }
            }
        }
        return chosen;
    }

    /** Whether the node can run each of the specs, and has room for the given numbers of their tasks at once. */
    public static boolean fitTogether(NodeLoads loads, SortedMap<SpecKey, Integer> tasks, NodeId node) {
        double nanoCpus = 0;
        double memoryBytes = 0;
        for (var entry : tasks.entrySet()) {
            var demand = loads.demand(entry.getKey());
            if (loads.candidate(node, entry.getKey())
                    .filter(candidate -> Filters.pass(demand, candidate))
                    .isEmpty()) {
                return false;
            }
            nanoCpus += (double) demand.reservation().nanoCpus() * entry.getValue();
            memoryBytes += (double) demand.reservation().memoryBytes() * entry.getValue();
        }
        var total = new Resources.Reservation((long) nanoCpus, (long) memoryBytes, Immutable.emptyMap());
        return loads.node(node).filter(load -> load.hasResources(total)).isPresent();
    }

    /** Explains why a task fits on no node, or not on the given one, in Docker's words. */
    public static String whyNot(NodeLoads loads, SpecKey spec, Optional<NodeId> node) {
        var demand = loads.demand(spec);
        return node.flatMap(id -> loads.candidate(id, spec))
                .map(candidate -> Rejections.of(demand, candidate))
                .orElseGet(() -> Rejections.summarize(demand, loads.candidates(spec)));
    }

    private static void placeBound(
            NodeLoads loads, Group group, SortedMap<TaskKey, NodeId> nodes, SortedMap<TaskKey, String> reasons) {
        for (var pending : wireGuardNodesFirst(loads, group)) {
            if (pending.bound().isEmpty()) {
                continue;
            }
            var candidate = loads.candidate(pending.bound().get(), group.key());
            if (candidate.isEmpty()) {
                reasons.put(pending.task(), "its node is no longer part of the cluster");
            } else if (Filters.pass(group.demand(), candidate.get())) {
                candidate.get().reserve(group.demand());
                nodes.put(pending.task(), candidate.get().node().id());
            } else {
                reasons.put(pending.task(), Rejections.of(group.demand(), candidate.get()));
            }
        }
    }

    /**
     * Orders the tasks so that those on nodes with WireGuard come first. A node without WireGuard can use an encrypted
     * network only if no other node does, so its task must not be scheduled first.
     */
    private static List<Group.Wanted> wireGuardNodesFirst(NodeLoads loads, Group group) {
        if (group.demand().encrypted().isEmpty()) {
            return group.tasks();
        }
        var encrypts = group.tasks().stream()
                .collect(Collectors.partitioningBy(pending -> pending.bound()
                        .flatMap(loads::node)
                        .filter(load -> load.node().encrypts())
                        .isPresent()));
        return Stream.of(true, false)
                .flatMap(canEncrypt -> encrypts.getOrDefault(canEncrypt, List.of()).stream())
                .toList();
    }

    private static void placeUnbound(
            NodeLoads loads, Group group, SortedMap<TaskKey, NodeId> nodes, SortedMap<TaskKey, String> reasons) {
        var unbound = group.tasks().stream()
                .filter(pending -> pending.bound().isEmpty())
                .map(Group.Wanted::task)
                .toList();
        if (unbound.isEmpty()) {
            return;
        }
        int placed = 0;
        for (var node : spread(loads, group.key(), group.demand(), _ -> true, unbound.size())) {
            nodes.put(unbound.get(placed), node);
            placed++;
        }
        if (placed == unbound.size()) {
            return;
        }
        var reason = Rejections.summarize(group.demand(), loads.candidates(group.key()));
        unbound.subList(placed, unbound.size()).forEach(task -> reasons.put(task, reason));
    }

    /**
     * Whether a new task of the spec fits nowhere only because {@code old} still holds resources that it needs. Such a
     * slot must stop the old task first. {@code bound} is the only node that the task can run on.
     */
    public static boolean needsRoomOf(NodeLoads loads, SpecKey spec, Optional<NodeId> bound, Task old) {
        var demand = loads.demand(spec);
        if (anyPasses(loads, spec, bound, demand)) {
            return false;
        }
        loads.remove(old);
        boolean passesWithout = anyPasses(loads, spec, bound, demand);
        loads.add(old);
        return passesWithout;
    }

    private static boolean anyPasses(NodeLoads loads, SpecKey spec, Optional<NodeId> bound, Demand demand) {
        if (bound.isPresent()) {
            return loads.candidate(bound.get(), spec)
                    .map(candidate -> Filters.pass(demand, candidate))
                    .orElse(false);
        }
        return loads.candidates(spec).stream().anyMatch(candidate -> Filters.pass(demand, candidate));
    }
}
