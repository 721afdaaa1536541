package io.stackctl.reconcile;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Workload;
import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What only the leader knows, and what is an input of a tick but never state: the time, and how far each node came.
 *
 * @param now never before {@link io.stackctl.cluster.ClusterState#at()}
 * @param since when this leader was elected
 * @param nodes those with a session; a node that is missing has been silent since this leader began
 * @param timetable of services that have a schedule
 * @param skipped workloads that the tick must leave alone, for example because they are quarantined
 */
public record Observed(
        Instant now,
        Instant since,
        SortedMap<NodeId, NodeSight> nodes,
        Timetable timetable,
        SortedSet<Workload> skipped) {

    /** For a tick that reconciles every workload. */
    public Observed(Instant now, Instant since, SortedMap<NodeId, NodeSight> nodes, Timetable timetable) {
        this(now, since, nodes, timetable, Collections.emptySortedSet());
    }
    /** Without services that have a schedule. */
    public Observed(Instant now, Instant since, SortedMap<NodeId, NodeSight> nodes) {
        this(now, since, nodes, Timetable.NONE);
    }

    /**
     * One node as the leader sees it.
     *
     * @param connected its session is open and it was heard of lately
     * @param applied the newest revision that its names and load balancers follow
     * @param heard when anything was heard of it last
     */
    public record NodeSight(boolean connected, Revision applied, Instant heard) {}

    public Observed {
        nodes = Immutable.sorted((Map<NodeId, NodeSight>) nodes);
        skipped = skipped.isEmpty()
                ? Collections.emptySortedSet()
                : Collections.unmodifiableSortedSet(new TreeSet<>(skipped));
    }

    public Observed with(Timetable known) {
        return new Observed(now, since, nodes, known, skipped);
    }

    public Observed skipping(SortedSet<Workload> workloads) {
        return new Observed(now, since, nodes, timetable, workloads);
    }

    /** When this leader heard of a node last: of one with a session just now, and of none before its election. */
    Instant heard(NodeId node) {
        var sight = nodes.get(node);
        if (sight == null) {
            return since;
        }
        return sight.connected() ? now : sight.heard().isAfter(since) ? sight.heard() : since;
    }
}
