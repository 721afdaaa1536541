package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.PlainNetworks;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.node.control.loop.Request;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes one manager the only manager. The others are removed from the cluster, and their tasks are replaced as for any
 * removed node. Returns the removed managers.
 *
 * <p>The removed managers could return with their old data, form a quorum of the old configuration and elect a leader.
 * They are therefore blocked. The block is permanent, because they have the CA key and can keep issuing certificates to
 * themselves.
 */
public record ForceNewCluster(RequestId id, NodeId survivor) implements Request<List<Node>> {
    @Override
    public String reason() {
        return "recover with " + survivor + " as the only manager";
    }

    @Override
    public Planned<List<Node>> plan(ClusterState state, Context context) {
        var removed = otherManagers(state, survivor);
        return new Planned.Accepted<>(removalChanges(state, removed, context.now()), _ -> removed);
    }

    /** Returns the changes that remove managers without their cooperation. */
    static List<Change> removalChanges(ClusterState state, List<Node> removed, Instant now) {
        var changes = new ArrayList<Change>();
        var settings = state.settings();
        for (var node : removed) {
            changes.add(new Change.RemoveNode(node.id()));
            // Block permanently: removed managers can issue their own certificates with the CA key, and an unknown node
            // would be accepted as new.
            settings = settings.withRemovedNode(node.id(), Instant.MAX, now);
        }
        if (!removed.isEmpty()) {
            changes.add(new Change.PutSettings(settings));
            changes.addAll(PlainNetworks.recordExposure(state));
        }
        return changes;
    }

    /** Returns all managers except the survivor. */
    static List<Node> otherManagers(ClusterState state, NodeId survivor) {
        return state.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER && !node.id().equals(survivor))
                .toList();
    }

    /** A retry returns no managers, because the state no longer records which were removed. */
    @Override
    public List<Node> replyToRetry(RequestResult result) {
        return List.of();
    }
}
