package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Lag;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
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
    private static final int NODES_PER_STEP = 1_000;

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
     * @param left the remaining time, which elapses only while the node has a session; a disconnected daemon has a
     *     separate timeout
     * @param since when {@code left} was measured; empty without a session
     * @param missedBefore whether the node reached its previous goal late
     */
    private record Goal(Revision revision, Duration left, Optional<Instant> since, boolean missedBefore) {

        Goal at(Instant now, boolean connected) {
            var passed = since.map(then -> Duration.between(then, now)).orElse(Duration.ZERO);
            return new Goal(
                    revision, left.minus(passed), connected ? Optional.of(now) : Optional.empty(), missedBefore);
        }

        boolean missed() {
            return !left.isPositive();
        }
    }

    /** Returns status updates for up to {@code most} nodes whose sync state differs from the stored state. */
    public List<Change> changes(ClusterState state, Instant now, int most) {
        update(state, now);
        var present = state.nodes()
                .values()
                .filter(node -> node.status().state() == Node.State.READY
                        && applied.apply(node.id()).isPresent())
                .toList();
        boolean othersInSync =
                present.stream().anyMatch(node -> !late(node) && node.availability() == Node.Availability.ACTIVE);
        var changes = new ArrayList<Change>();
        for (var node : present) {
            var lag = !late(node) ? Lag.NONE : othersInSync ? Lag.BEHIND : Lag.AWAITED;
            if (lag != Lag.of(node) && changes.size() < most) {
                var status = new Node.NodeStatus(
                        Node.State.READY, lag.message(), node.status().address());
                changes.add(new Change.PutNode(node.with(status, now)));
            }
        }
        return changes;
    }

    /** Extends the node's deadline by a time in which the leader was too busy to send it an update. */
    public void excuse(NodeId node, Duration delay) {
        goals.computeIfPresent(
                node,
                (_, goal) -> goal.missed()
                        ? goal
                        : new Goal(goal.revision(), goal.left().plus(delay), goal.since(), goal.missedBefore()));
    }

    /** When to call {@link #changes} again if no node reports earlier. {@code state} must be the newest state. */
    public Optional<Instant> wakeAt(ClusterState state, Instant now) {
        return state.nodes()
                .values()
                .flatMap(node -> due(node.id(), state, now).stream())
                .min(Instant::compareTo);
    }

    private Optional<Instant> due(NodeId node, ClusterState state, Instant now) {
        var newest = state.revision();
        var goal = goals.get(node);
        if (goal == null
                && applied.apply(node).filter(at -> at.compareTo(newest) < 0).isPresent()) {
            goal = new Goal(newest, within(state), Optional.of(now), false);
            goals.put(node, goal);
        }
        return Optional.ofNullable(goal)
                .filter(open -> !open.missed())
                .flatMap(open -> open.since().map(since -> since.plus(open.left())));
    }

    private void update(ClusterState state, Instant now) {
        goals.keySet()
                .removeIf(id -> state.nodes()
                        .get(id)
                        .filter(node -> node.status().state() != Node.State.DOWN)
                        .isEmpty());
        for (var node : state.nodes()) {
            var at = applied.apply(node.id());
            var goal = Optional.ofNullable(goals.get(node.id())).map(known -> known.at(now, at.isPresent()));
            if (at.isEmpty()
                    || goal.filter(open -> at.get().compareTo(open.revision()) < 0)
                            .isPresent()) {
                goal.ifPresent(open -> goals.put(node.id(), open));
            } else if (at.get().compareTo(state.revision()) >= 0) {
                goals.remove(node.id());
            } else {
                boolean missed = goal.map(Goal::missed).orElse(Lag.of(node) != Lag.NONE);
                goals.put(node.id(), new Goal(state.revision(), within(state), Optional.of(now), missed));
            }
        }
    }

    /** Updates and acknowledgements are batched more in a large cluster, and queue behind those of more nodes. */
    private static Duration within(ClusterState state) {
        return Limits.ACKNOWLEDGE_WITHIN.multipliedBy(1 + state.nodes().size() / NODES_PER_STEP);
    }

    private boolean late(Node node) {
        var goal = goals.get(node.id());
        return goal != null && (goal.missed() || goal.missedBefore());
    }
}
