package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.reason.SyncState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/*
 * In a busy cluster, no node is ever at the newest revision. Each node therefore has a goal: the revision that was
 * newest when it reached its previous goal. A node that misses a deadline is late until it reaches a goal in time.
 */
/**
 * Detects nodes that have a session but are out of sync. An instance lasts for one leadership term. A node that was
 * already out of sync stays so until it catches up.
 */
public final class NodeLag {
    private static final int NODES_PER_TIMEOUT_STEP = 1_000;

    private final Function<NodeId, Optional<Revision>> applied;
    private final Map<NodeId, Goal> goals = new LinkedHashMap<>();

    /**
     * {@code applied} returns the revision that a node has applied to its DNS and load balancers, or empty if it has no
     * session.
     */
    public NodeLag(Function<NodeId, Optional<Revision>> applied) {
        this.applied = applied;
    }

    /**
     * The revision that a node must reach next.
     *
     * @param remaining the remaining time, which elapses only while the node has a session; a disconnected daemon has a
     *     separate timeout
     * @param since when {@code remaining} was measured; empty without a session
     * @param missedBefore whether the node reached its previous goal late
     */
    private record Goal(Revision revision, Duration remaining, Optional<Instant> since, boolean missedBefore) {

        Goal advanceTo(Instant now, boolean connected) {
            var elapsed = since.map(start -> Duration.between(start, now)).orElse(Duration.ZERO);
            return new Goal(
                    revision, remaining.minus(elapsed), connected ? Optional.of(now) : Optional.empty(), missedBefore);
        }

        boolean missed() {
            return !remaining.isPositive();
        }
    }

    /** Returns status updates for up to {@code limit} nodes whose sync state differs from the stored state. */
    public List<Change> changes(ClusterState state, Instant now, int limit) {
        update(state, now);
        var connected = state.nodes()
                .values()
                .filter(node -> node.status().state() == Node.State.READY
                        && !node.hasAnnouncedShutdown()
                        && applied.apply(node.id()).isPresent())
                .toList();
        boolean othersInSync =
                connected.stream().anyMatch(node -> !isLate(node) && node.availability() == Node.Availability.ACTIVE);
        var changes = new ArrayList<Change>();
        for (var node : connected) {
            SyncState sync = syncState(node, othersInSync);
            if (sync != node.status().sync() && changes.size() < limit) {
                var status = Node.NodeStatus.ready(node.status().address(), sync);
                changes.add(new Change.PutNode(node.with(status, now)));
            }
        }
        return changes;
    }

    /** Extends the node's deadline by the time during which the leader was too busy to send it an update. */
    public void excuse(NodeId node, Duration delay) {
        goals.computeIfPresent(
                node,
                (_, goal) -> goal.missed()
                        ? goal
                        : new Goal(goal.revision(), goal.remaining().plus(delay), goal.since(), goal.missedBefore()));
    }

    /** When to call {@link #changes} again if no node reports earlier. {@code state} must be the newest state. */
    public Optional<Instant> wakeAt(ClusterState state, Instant now) {
        return state.nodes()
                .values()
                .flatMap(node -> deadline(node.id(), state, now).stream())
                .min(Instant::compareTo);
    }

    private Optional<Instant> deadline(NodeId node, ClusterState state, Instant now) {
        var newest = state.revision();
        var goal = goals.get(node);
        if (goal == null
                && applied.apply(node)
                        .filter(appliedRevision -> appliedRevision.compareTo(newest) < 0)
                        .isPresent()) {
            goal = new Goal(newest, syncTimeout(state), Optional.of(now), false);
            goals.put(node, goal);
        }
        return Optional.ofNullable(goal)
                .filter(pending -> !pending.missed())
                .flatMap(pending -> pending.since().map(since -> since.plus(pending.remaining())));
    }

    private void update(ClusterState state, Instant now) {
        goals.keySet()
                .removeIf(id -> state.nodes()
                        .get(id)
                        .filter(node -> node.status().state() != Node.State.DOWN)
                        .isEmpty());
        for (var node : state.nodes()) {
            var appliedRevision = applied.apply(node.id());
            var goal = Optional.ofNullable(goals.get(node.id()))
                    .map(known -> known.advanceTo(now, appliedRevision.isPresent()));
            if (appliedRevision.isEmpty()
                    || goal.filter(pending -> appliedRevision.get().compareTo(pending.revision()) < 0)
                            .isPresent()) {
                goal.ifPresent(pending -> goals.put(node.id(), pending));
            } else if (appliedRevision.get().compareTo(state.revision()) >= 0) {
                goals.remove(node.id());
            } else {
                boolean missed = goal.map(Goal::missed).orElse(node.status().sync() != SyncState.IN_SYNC);
                goals.put(node.id(), new Goal(state.revision(), syncTimeout(state), Optional.of(now), missed));
            }
        }
    }

    /**
     * The timeout grows with the number of nodes, because in a large cluster updates and acknowledgements are batched
     * more and wait in longer queues.
     */
    private static Duration syncTimeout(ClusterState state) {
        return Limits.ACKNOWLEDGE_WITHIN.multipliedBy(1 + state.nodes().size() / NODES_PER_TIMEOUT_STEP);
    }

    private SyncState syncState(Node node, boolean othersInSync) {
        if (!isLate(node)) {
            return SyncState.IN_SYNC;
        }
        return othersInSync ? SyncState.EXCLUDED : SyncState.AWAITED;
    }

    private boolean isLate(Node node) {
        var goal = goals.get(node.id());
        return goal != null && (goal.missed() || goal.missedBefore());
    }
}
