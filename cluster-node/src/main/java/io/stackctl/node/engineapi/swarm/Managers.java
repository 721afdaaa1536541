package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Node;
import io.stackctl.inspect.NodeDetails;
import java.util.List;
import java.util.Optional;

/**
 * The managers' status as the leader sees it.
 *
 * @param leader the leader's node ID
 * @param unreachable the node IDs of the unreachable managers
 */
public record Managers(String leader, List<String> unreachable) {
    public Managers {
        unreachable = List.copyOf(unreachable);
    }

    Optional<NodeDetails.ManagerStatus> status(Node node) {
        var id = node.id().value();
        return node.role() == Node.Role.MANAGER
                ? Optional.of(new NodeDetails.ManagerStatus(id.equals(leader), !unreachable.contains(id)))
                : Optional.empty();
    }
}
