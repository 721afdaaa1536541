package io.stackctl.node.dataplane;

import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.Frontend;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reduces a desired node state to the published ports that this node serves and the tasks that it can reach. A state
 * from an older manager, or saved to disk by an older version, has no tunnels, so only local tasks are reachable.
 */
final class LocalPortFilter {
    private final DesiredNodeState nodeState;
    private final Set<ServiceId> services;

    private LocalPortFilter(DesiredNodeState nodeState) {
        this.nodeState = nodeState;
        this.services =
                nodeState.tasks().keySet().stream().map(TaskKey::service).collect(Collectors.toSet());
    }

    static DesiredNodeState apply(DesiredNodeState nodeState) {
        var filter = new LocalPortFilter(nodeState);
        return nodeState.with(
                nodeState.zones(),
                nodeState.frontends().stream()
                        .flatMap(frontend -> filter.frontend(frontend).stream())
                        .toList());
    }

    /**
     * Nodes in the routing mesh serve every port, except a port bound to a single address. Outside the mesh, a node
     * without a serving task refuses connections while other nodes have a serving task, so that clients try the next
     * node. While no task is serving anywhere, the nodes with tasks of the service hold connections for the next task.
     */
    private Optional<Frontend> frontend(Frontend frontend) {
        boolean reachable = frontend.backends().isEmpty()
                || frontend.backends().stream()
                        .anyMatch(backend -> backend.node().isPresent());
        if (nodeState.transit().isPresent() && frontend.hostAddress().isEmpty() && reachable) {
            return Optional.of(frontend);
        }
        var backends = frontend.backends().stream()
                .filter(backend -> nodeState.tasks().containsKey(backend.task()))
                .toList();
        boolean holdsConnections = frontend.backends().isEmpty() && services.contains(frontend.service());
        return backends.isEmpty() && !holdsConnections ? Optional.empty() : Optional.of(frontend.alone(backends));
    }
}
