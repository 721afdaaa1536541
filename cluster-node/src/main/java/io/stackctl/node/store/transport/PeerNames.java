package io.stackctl.node.store.transport;

import io.stackctl.cluster.NodeId;
import java.util.Optional;

/** Parses Raft peer names, which consist of a node ID, a dot and the node's incarnation. */
public final class PeerNames {
    private PeerNames() {}

    /** Returns the peer's node, or empty if the name is invalid. */
    public static Optional<NodeId> node(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 1 ? Optional.empty() : Optional.of(new NodeId(name.substring(0, dot)));
    }
}
