package io.stackctl.schedule;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import java.util.List;
import java.util.function.Predicate;

/**
 * How many tasks of one spec the cluster could run if it ran nothing else and every node were up. Tasks beyond that
 * number would stay pending forever.
 *
 * @param possible the number of tasks that fit, up to the number requested
 * @param reasons why no further task fits, per node; empty if all tasks fit
 */
public record Capacity(int possible, List<NodeReason> reasons) {
    /** The reason that a node accepts no further task. */
    public record NodeReason(NodeId node, String reason) {}

    public Capacity {
        reasons = List.copyOf(reasons);
    }

    /**
     * The capacity for {@code wanted} tasks that can run on any node. A node that has never reported an engine counts
     * as unlimited.
     */
    public static Capacity anywhere(ClusterState state, SpecKey spec, int wanted) {
        return beside(state, spec, wanted, List.of());
    }

    /** Like {@link #anywhere}, but the given tasks keep running and use resources. */
    public static Capacity beside(ClusterState state, SpecKey spec, int wanted, List<Task> running) {
        return beside(state, spec, wanted, running, _ -> true);
    }

    /** The capacity on the eligible nodes only, while the given tasks keep running. */
    public static Capacity beside(
            ClusterState state, SpecKey spec, int wanted, List<Task> running, Predicate<NodeId> eligible) {
        var loads = NodeLoads.ofEmptyNodes(state);
        running.forEach(loads::add);
        if (engineUnknown(loads)) {
            return new Capacity(wanted, List.of());
        }
        var demand = loads.demand(spec);
        var suitable = loads.suitableNodes(spec, demand)
                .and(load -> eligible.test(load.node().id()));
        var root = SpreadBranch.build(loads.partition(List.of()), loads.candidatesFor(spec), suitable);
        int possible = 0;
        while (possible < wanted && root.place(demand).isPresent()) {
            possible++;
        }
        return new Capacity(possible, possible == wanted ? List.of() : reasons(demand, loads.candidates(spec)));
    }

    /** The capacity for one task on each of the given nodes. */
    public static Capacity onEach(ClusterState state, SpecKey spec, List<NodeId> nodes) {
        var loads = NodeLoads.ofEmptyNodes(state);
        var demand = loads.demand(spec);
        var candidates = nodes.stream()
                .flatMap(node -> loads.candidate(node, spec).stream())
                .filter(candidate -> hasEngine(candidate.node()))
                .toList();
        var reasons = reasons(demand, candidates);
        return new Capacity(nodes.size() - reasons.size(), reasons);
    }

    /** Why nodes cannot take another task of the spec in their current state and with their current load. */
    public static List<NodeReason> rejections(ClusterState state, SpecKey spec) {
        var loads = NodeLoads.of(state, state.at());
        return reasons(loads.demand(spec), loads.candidates(spec));
    }

    private static List<NodeReason> reasons(Demand demand, List<NodeCandidate> candidates) {
        return candidates.stream()
                .flatMap(candidate -> Filters.firstRejecting(demand, candidate).stream()
                        .map(filter -> new NodeReason(candidate.node().id(), filter.reason(demand, candidate))))
                .toList();
    }

    private static boolean engineUnknown(NodeLoads loads) {
        return loads.nodes().stream().anyMatch(load -> !hasEngine(load.node()));
    }

    private static boolean hasEngine(Node node) {
        return node.description().engine().isPresent();
    }
}
