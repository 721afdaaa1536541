package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.TaskTable;
import io.stackctl.simulation.engine.World;
import io.stackctl.view.Comparisons;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.LastChanges;
import io.stackctl.view.NodeStateDelta;
import io.stackctl.view.ViewGuard;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.DesiredNodeStateCodec;
import io.stackctl.wire.FieldFormats;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The incrementally updated desired node state equals a full rebuild, on the manager and on agents that receive only
 * deltas. Checked every few transactions, because rebuilding is expensive.
 */
public final class DesiredStateConsistent implements Invariant {
    private static final int EVERY = 8;

    private Optional<DesiredNodeStates> followed = Optional.empty();
    private final SortedMap<NodeId, DesiredNodeState> reported = new TreeMap<>();
    private final SortedMap<NodeId, DesiredNodeState> toldOlder = new TreeMap<>();
    /** What each node's session last computed, and the state that it was computed from. */
    private final SortedMap<NodeId, Map.Entry<DesiredNodeStates, DesiredNodeState>> sessions = new TreeMap<>();

    private int transactions;

    @Override
    public void committed(World world, List<Change> changes) {
        var before = followed;
        followed = Optional.of(followed.map(nodeStates -> nodeStates.next(world.state, changes, ViewGuard.NONE))
                .orElseGet(() -> DesiredNodeStates.of(world.state)));
        checkLastChanges(world, before, followed.orElseThrow());
        if (++transactions % EVERY == 0) {
            compare(world);
        }
    }

    @Override
    public void atTheEnd(World world) {
        compare(world);
    }

    /**
     * A session skips a revision that does not concern its node. A new leader that lets a node resume knows only the
     * node's networks after that revision. Checks one node per transaction, in turn.
     */
    private void checkLastChanges(World world, Optional<DesiredNodeStates> before, DesiredNodeStates after) {
        var nodes = world.state.nodes().keys().toList();
        if (before.isEmpty() || nodes.isEmpty()) {
            return;
        }
        var node = nodes.get(transactions % nodes.size());
        var known = before.get().desiredState(node);
        var current = after.desiredState(node);
        var assumed = new DesiredNodeState(
                known.revision(), node, current.tasks(), current.networks(), current.zones(), List.of());
        var changes = LastChanges.everything(known.revision()).next(before.get(), after);
        if (!changes.concern(known) || !changes.concern(assumed)) {
            var delta = NodeStateDelta.inDetail(known, current);
            Violation.unless(delta.isEmpty(), "node %s would miss the change %s", node, delta);
        }
    }

    private void compare(World world) {
        var tasks = world.state.tasks();
        Violation.unless(tasks.equals(new TaskTable(tasks.byService())), "the task counts differ from a recount");
        var again = DesiredNodeStates.of(world.state);
        for (var node : world.state.nodes()) {
            var is = nextOfSession(followed.orElse(again), node.id());
            var should = again.desiredState(node.id());
            Violation.unless(
                    is.equals(should),
                    "the desired state of node %s is %s, but a rebuild gives %s",
                    node.id(),
                    is,
                    should);
            send(node.id(), is);
        }
    }

    private DesiredNodeState nextOfSession(DesiredNodeStates nodeStates, NodeId node) {
        var last = sessions.get(node);
        var next = last == null
                ? nodeStates.desiredState(node)
                : nodeStates.desiredStateAfter(last.getKey(), last.getValue(), Comparisons.UNCACHED);
        sessions.put(node, Map.entry(nodeStates, next));
        return next;
    }

    /** An agent of the oldest supported release gets the same DNS names and the same backends for each published port. */
    private void checkOlder(NodeId node, DesiredNodeState nodeState, DesiredNodeState received) {
        Violation.unless(
                received.zones().equals(nodeState.zones())
                        && received.frontends().equals(nodeState.frontends()),
                "older node %s was sent %s, but decoded %s",
                node,
                nodeState,
                received);
        toldOlder.put(node, received);
    }

    /** Sends the state as an agent receives it: in full at first, then as deltas. */
    private void send(NodeId node, DesiredNodeState nodeState) {
        var before = Optional.ofNullable(reported.get(node));
        var message = before.map(old -> DesiredNodeStateCodec.toMessage(
                        NodeStateDelta.inDetail(old, nodeState), old.transit(), Comparisons.UNCACHED))
                .orElseGet(() -> DesiredNodeStateCodec.toMessage(nodeState))
                .setRevision(nodeState.revision().value())
                .build();
        try {
            var received = DesiredNodeStateCodec.fromMessage(message, node, before);
            Violation.unless(received.equals(nodeState), "%s was sent %s, but decoded %s", node, nodeState, received);
            reported.put(node, received);
            checkOlder(
                    node,
                    nodeState,
                    DesiredNodeStateCodec.fromMessage(
                            FieldFormats.withoutNewerFields(message, Feature.MINIMUM_FORMAT),
                            node,
                            Optional.ofNullable(toldOlder.get(node))));
        } catch (DecodeException e) {
            throw new Violation(node + " cannot decode its desired state: " + e);
        }
    }
}
