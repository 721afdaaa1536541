package io.stackctl.reconcile;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Workload;
import io.stackctl.spec.Immutable;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The inputs of a tick that only the leader knows and that are never stored: the time, and the revision that each node
 * has applied.
 *
 * @param now never before {@link io.stackctl.cluster.ClusterState#at()}
 * @param since when this leader was elected
 * @param nodes the nodes that have a session; a missing node has not been in contact since the election
 * @param cronEvaluator evaluates the cron schedules of services
 * @param skipped workloads that the tick must leave alone, for example because they are quarantined
 * @param wallOffset how far the wall clock is ahead of {@code now}, which is monotonic; only cron schedules use it
 */
public record Observed(
        Instant now,
        Instant since,
        SortedMap<NodeId, NodeObservation> nodes,
        ScheduleEvaluator cronEvaluator,
        SortedSet<Workload> skipped,
        Duration wallOffset) {
    /** For a cluster without scheduled services. */
    public Observed(Instant now, Instant since, SortedMap<NodeId, NodeObservation> nodes) {
        this(now, since, nodes, ScheduleEvaluator.NONE, Collections.emptySortedSet(), Duration.ZERO);
    }

    /**
     * The leader's view of one node.
     *
     * @param connected whether its session is open and it was recently in contact
     * @param applied the newest revision that it has applied to its DNS and load balancers
     * @param heard when the last message from it arrived
     */
    public record NodeObservation(boolean connected, Revision applied, Instant heard) {}

    public Observed {
        nodes = Immutable.sorted((Map<NodeId, NodeObservation>) nodes);
        skipped = skipped.isEmpty()
                ? Collections.emptySortedSet()
                : Collections.unmodifiableSortedSet(new TreeSet<>(skipped));
    }

    public Observed with(ScheduleEvaluator newTimetable) {
        return new Observed(now, since, nodes, newTimetable, skipped, wallOffset);
    }

    public Observed skipping(SortedSet<Workload> workloads) {
        return new Observed(now, since, nodes, cronEvaluator, workloads, wallOffset);
    }

    public Observed withWallOffset(Duration offset) {
        return new Observed(now, since, nodes, cronEvaluator, skipped, offset);
    }

    /**
     * The time of the last contact with a node: now if it is connected, and never earlier than this leader's election.
     */
    Instant lastContact(NodeId node) {
        var observation = nodes.get(node);
        if (observation == null) {
            return since;
        }
        return observation.connected() ? now : observation.heard().isAfter(since) ? observation.heard() : since;
    }
}
