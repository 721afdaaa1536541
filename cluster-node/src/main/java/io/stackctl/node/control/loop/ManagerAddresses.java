package io.stackctl.node.control.loop;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import java.util.List;

/** The addresses at which nodes reach the managers. */
public final class ManagerAddresses {
    private ManagerAddresses() {}

    /** Returns each manager's address as HOST:PORT. */
    public static List<String> of(ClusterState state) {
        return state.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER)
                .map(node -> node.status().address())
                .filter(address -> !address.isEmpty())
                .toList();
    }
}
