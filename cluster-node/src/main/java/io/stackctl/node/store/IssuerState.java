package io.stackctl.node.store;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import java.util.Optional;

/**
 * The CA state from which a manager issues its own certificate. It must be in a snapshot: the log is applied only once
 * there is a leader, and managers whose certificates all expired while they were down cannot communicate until they
 * have new ones.
 *
 * @param root the root certificate under which certificates are issued
 * @param inside whether the cluster signs certificates itself
 */
record IssuerState(String root, boolean inside) {
    /** Returns empty if the node is not a manager in this state, because there is then nothing to save. */
    static Optional<IssuerState> of(ClusterState state, NodeId self) {
        return state.nodes()
                .get(self)
                .filter(node -> node.role() == Node.Role.MANAGER)
                .flatMap(_ -> state.trust())
                .map(trust ->
                        new IssuerState(trust.issuingRoot(), issuingKey(trust).isPresent()));
    }

    private static Optional<?> issuingKey(Trust trust) {
        return trust.rotation().isPresent() ? trust.rotation().get().rootKey() : trust.rootKey();
    }
}
