package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Node;
import io.stackctl.inspect.NodeDetails;
import java.util.List;
import java.util.Optional;

/**
 * The managers' status as the leader sees it.
 *
 * @param leader the leader's node ID
 * @param silent the node IDs of the unreachable managers
 */
public record Managers(String leader, List<String> silent) {
    public Managers {
        silent = List.copyOf(silent);
    }

    Optional<NodeDetails.ManagerStatus> status(Node node) {
        var id = node.id().value();
        return node.role() == Node.Role.MANAGER
                ? Optional.of(new NodeDetails.ManagerStatus(id.equals(leader), !silent.contains(id)))
                : Optional.empty();
    }
}
