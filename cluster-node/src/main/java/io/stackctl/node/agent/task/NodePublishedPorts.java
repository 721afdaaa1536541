package io.stackctl.node.agent.task;

import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.dataplane.PortProbe;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.Frontend;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tracks the services' published ports and whether this node can serve them. */
public final class NodePublishedPorts {
    private final PortProbe probe;
    private volatile Map<ServiceId, List<Frontend>> frontends = Map.of();
    private volatile Predicate<Frontend> heldByOwnTask = _ -> false;

    public NodePublishedPorts(PortProbe probe) {
        this.probe = probe;
    }

    public void update(DesiredNodeState nodeState) {
        heldByOwnTask = nodeState::isHeldByOwnTask;
        frontends = nodeState.frontends().stream().collect(Collectors.groupingBy(Frontend::service));
    }

    /** Returns why this node cannot serve one of the service's published ports; empty if it can serve all. */
    Optional<String> unavailableReason(ServiceId service) {
        return frontends.getOrDefault(service, List.of()).stream()
                .filter(heldByOwnTask.negate())
                .flatMap(frontend -> probe.unavailableReason(frontend).stream())
                .findFirst();
    }

    /**
     * Returns the container's TCP ports that connections are routed to; empty until the managers let the task serve.
     */
    Set<Integer> targetPorts(TaskKey task) {
        return frontends.getOrDefault(task.service(), List.of()).stream()
                .filter(frontend -> frontend.protocol() == PortSpec.Protocol.TCP)
                .flatMap(frontend -> frontend.backends().stream())
                .filter(backend -> backend.task().equals(task))
                .map(Frontend.Backend::port)
                .collect(Collectors.toSet());
    }
}
