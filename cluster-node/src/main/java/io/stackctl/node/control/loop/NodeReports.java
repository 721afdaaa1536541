package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Lag;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Turns what a node says of itself into changes. A node that the cluster does not know is not made by saying so. */
final class NodeReports {
    private NodeReports() {}

    static List<Change> joined(
            ClusterState state, NodeId id, Node.Description description, String address, Instant now) {
        return state.nodes().get(id).stream()
                .map(node -> node.with(greeted(node.description(), description), now)
                        .with(new Node.NodeStatus(Node.State.READY, Lag.of(node).message(), address), now))
                .<Change>map(Change.PutNode::new)
                .toList();
    }

    /**
     * A greeting is written for the oldest manager, and names no data path and no networks. A daemon that is no older than before describes itself in
     * full right after it: until then it has the one that is known, or each new session would cut it off for a moment.
     */
    private static Node.Description greeted(Node.Description known, Node.Description said) {
        return said.dataPath().isEmpty() && said.formats() >= known.formats()
                ? said.with(known.dataPath())
                        .withServiceAddresses(known.serviceAddresses())
                        .with(known.networks())
                : said;
    }

    /** In the state, for its daemon may be that of the leader: the next one waits for it as well. */
    static List<Change> stopped(ClusterState state, NodeId id, Instant backBy, Instant now) {
        return state.nodes().get(id).stream()
                .<Change>map(node -> new Change.PutNode(node.with(
                        new Node.NodeStatus(
                                node.status().state(),
                                "its daemon was stopped",
                                node.status().address(),
                                Optional.of(backBy)),
                        now)))
                .toList();
    }

    static List<Change> described(ClusterState state, NodeId id, Node.Description description, Instant now) {
        return state.nodes().get(id).stream()
                .filter(node -> !node.description().equals(description))
                .<Change>map(node -> new Change.PutNode(node.with(description, now)))
                .toList();
    }
}
