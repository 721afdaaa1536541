package io.stackctl.node.engineapi.swarm;

import java.util.List;

/**
 * The node that received the API request.
 *
 * @param address the advertised address, as HOST:PORT
 * @param problem why the node cannot take part in its cluster; empty if there is no problem
 * @param managers the managers' addresses, as HOST:PORT
 */
public record LocalNode(
        State state, String id, String address, boolean manager, String problem, List<String> managers) {
    /** The node's swarm state, using Docker's names. */
    public enum State {
        INACTIVE,
        ACTIVE,
        LOCKED
    }

    public LocalNode {
        managers = List.copyOf(managers);
    }
}
