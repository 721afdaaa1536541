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
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/*
 * In a busy cluster no node is ever at the newest revision. So each has a goal, the revision that was the newest when it reached the goal
 * before. It is late when it does not reach one in time, and stays so until it does.
 */
/** Finds the nodes that have a session and still do not follow. Of one leadership; who was late before it stays so until it follows. */
public final class NodeLag {
    private final Function<NodeId, Optional<Revision>> applied;
    private final SortedMap<NodeId, Goal> goals = new TreeMap<>();

    /** {@code applied}: the revision that a node's names and ports follow; empty while it has no session. */
    public NodeLag(Function<NodeId, Optional<Revision>> applied) {
        this.applied = applied;
    }

    /**
     * What a node has to reach.
     *
     * @param left of its time, which passes only while it has a session: a daemon that is away has a limit of its own
     * @param since when it had that much; empty without a session
     * @param missedBefore it came too late to the goal before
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

    /** Nodes whose lag is not what the state says; of very many the first. */
    public List<Change> changes(ClusterState state, Instant now, int most) {
        look(state, now);
        var present = state.nodes()
                .values()
                .filter(node -> node.status().state() == Node.State.READY
                        && applied.apply(node.id()).isPresent())
                .toList();
        boolean othersFollow =
                present.stream().anyMatch(node -> !late(node) && node.availability() == Node.Availability.ACTIVE);
        var changes = new ArrayList<Change>();
        for (var node : present) {
            var lag = !late(node) ? Lag.NONE : othersFollow ? Lag.BEHIND : Lag.AWAITED;
            if (lag != Lag.of(node) && changes.size() < most) {
                var status = new Node.NodeStatus(
                        Node.State.READY, lag.message(), node.status().address());
                changes.add(new Change.PutNode(node.with(status, now)));
            }
        }
        return changes;
    }

    /** When to ask for {@link #changes} again, unless a node says something before. {@code state}: the newest. */
    public Optional<Instant> wakeAt(ClusterState state, Instant now) {
        return state.nodes()
                .values()
                .flatMap(node -> due(node.id(), state.revision(), now).stream())
                .min(Instant::compareTo);
    }

    private Optional<Instant> due(NodeId node, Revision newest, Instant now) {
        var goal = goals.get(node);
        if (goal == null
                && applied.apply(node).filter(at -> at.compareTo(newest) < 0).isPresent()) {
            goal = new Goal(newest, Limits.ACKNOWLEDGE_WITHIN, Optional.of(now), false);
            goals.put(node, goal);
        }
        return Optional.ofNullable(goal)
                .filter(open -> !open.missed())
                .flatMap(open -> open.since().map(since -> since.plus(open.left())));
    }

    private void look(ClusterState state, Instant now) {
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
                goals.put(node.id(), new Goal(state.revision(), Limits.ACKNOWLEDGE_WITHIN, Optional.of(now), missed));
            }
        }
    }

    private boolean late(Node node) {
        var goal = goals.get(node.id());
        return goal != null && (goal.missed() || goal.missedBefore());
    }
}
