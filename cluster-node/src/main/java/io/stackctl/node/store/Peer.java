package io.stackctl.node.store;

import com.alipay.sofa.jraft.entity.PeerId;
import io.stackctl.cluster.NodeId;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A Raft voter: a node and its incarnation. A wiped node returns with a higher incarnation, because a voter must never
 * forget its vote. The name is logical; the node's address is in the cluster state.
 */
public record Peer(NodeId node, int incarnation) {
    /** jraft requires a port in every peer name. This one has no meaning. */
    private static final int PORT = 1;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]+\\.[1-9][0-9]{0,8}");

    /** Compiled once, because every agent session looks up the voters whenever it wakes. */
    private static final Pattern NODE = Pattern.compile("[A-Za-z0-9_-]+");

    public Peer {
        if (incarnation < 1 || !NODE.matcher(node.value()).matches()) {
            throw new IllegalArgumentException("invalid voter name: " + node + " " + incarnation);
        }
    }

    PeerId id() {
        return new PeerId(toString(), PORT);
    }

    static Peer of(PeerId id) {
        var name = id.getIp();
        int dot = name.lastIndexOf('.');
        return new Peer(new NodeId(name.substring(0, dot)), Integer.parseInt(name.substring(dot + 1)));
    }

    /** Parses a peer name; empty if it is invalid. */
    static Optional<Peer> parse(String name) {
        return NAME.matcher(name).matches() ? Optional.of(of(new PeerId(name, PORT))) : Optional.empty();
    }

    @Override
    public String toString() {
        return node + "." + incarnation;
    }
}
