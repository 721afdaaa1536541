package io.stackctl.node.dataplane.tunnel;

import io.stackctl.view.NetworkAssignment;
import java.io.IOException;

/** Connects this node's bridge for a network to the bridges on other nodes. */
public interface NetworkJoiner {
    /** For a node without an overlay data path. */
    NetworkJoiner NONE = _ -> {};

    /** Called once the engine has the network's bridge, which may have been recreated. */
    void join(NetworkAssignment network) throws IOException;
}
