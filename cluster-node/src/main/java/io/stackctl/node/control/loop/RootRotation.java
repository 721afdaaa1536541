package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.trust.JoinToken;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Tracks the rotation of the root certificate. The rotation completes when every node has a certificate from the new
 * root and trusts that root. An unreachable node blocks completion until it returns or is removed. Progress is stored
 * in the cluster state, so a new leader continues the rotation.
 */
public final class RootRotation {
    private RootRotation() {}

    /**
     * Records a node's report about its certificate.
     *
     * @param root the digest of the root certificate that the node's certificate chains to and that the node trusts
     */
    static List<Change> certificateReported(ClusterState state, NodeId node, String root) {
        var trust = state.trust();
        if (trust.isEmpty()
                || trust.get().rotation().isEmpty()
                || !state.nodes().contains(node)) {
            return List.of();
        }
        var rotation = trust.get().rotation().get();
        var renewed = new TreeSet<>(rotation.renewed());
        boolean changed =
                JoinToken.digestInHex(rotation.root()).equals(root) ? renewed.add(node) : renewed.remove(node);
        return changed ? List.of(put(trust.get(), rotation.withRenewed(List.copyOf(renewed)))) : List.of();
    }

    private static Change put(Trust trust, Trust.Rotation rotation) {
        return new Change.PutTrust(trust.with(java.util.Optional.of(rotation)));
    }

    /** Returns the nodes that the rotation is still waiting for. */
    public static List<Node> pendingNodes(ClusterState state) {
        var rotation = state.trust().flatMap(Trust::rotation);
        if (rotation.isEmpty()) {
            return List.of();
        }
        var renewed = new TreeSet<>(rotation.get().renewed());
        var waiting = new ArrayList<Node>();
        state.nodes().values().filter(node -> !renewed.contains(node.id())).forEach(waiting::add);
        return List.copyOf(waiting);
    }

    /** Completes the rotation once no node is pending. */
    static List<Change> finish(ClusterState state) {
        var trust = state.trust();
        if (trust.isEmpty()
                || trust.get().rotation().isEmpty()
                || !pendingNodes(state).isEmpty()) {
            return List.of();
        }
        var rotation = trust.get().rotation().get();
        return List.of(new Change.PutTrust(trust.get()
                .rotated(
                        rotation,
                        JoinToken.digestInHex(rotation.root()),
                        JoinToken.newSecret(),
                        JoinToken.newSecret())));
    }
}
