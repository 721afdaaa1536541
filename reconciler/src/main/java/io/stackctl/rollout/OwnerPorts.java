package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.Optional;

/** Judges a sidecar by the ports that the owner of its network namespace publishes. A sidecar sees all of its listeners. */
final class OwnerPorts {
    private OwnerPorts() {}

    /** A published port that the namespace served steadily around the previous sidecar, and no longer serves. */
    static Optional<PortLoss> loss(ClusterState state, Service sidecar, Task previous, ListeningPorts now) {
        if (!SlotHealth.isLongRunning(state.spec(sidecar))) {
            return Optional.empty();
        }
        // Another runtime may hide the ports.
        if (!runtime(state.spec(sidecar)).equals(runtime(state.spec(previous.spec())))) {
            return Optional.empty();
        }
        return NetworkSidecars.partners(state, sidecar).stream()
                .filter(owner -> isOnlySidecar(state, sidecar, owner))
                .flatMap(owner -> state.spec(owner).ports().stream()
                        .filter(port -> port.protocol() == PortSpec.Protocol.TCP)
                        .map(PortSpec::target)
                        .filter(port -> !now.reachable().contains(port) && wasSteady(state, owner, previous, port)))
                .findFirst()
                .map(port -> PortLoss.of(now, port, true, true));
    }

    private static Optional<String> runtime(ServiceSpec spec) {
        return spec.container().access().runtime();
    }

    /** Among several, the one that listens may start only once this one runs. */
    private static boolean isOnlySidecar(ClusterState state, Service sidecar, Service owner) {
        return NetworkSidecars.joins(state.spec(sidecar), state.spec(owner))
                && NetworkSidecars.of(state, owner).size() == 1;
    }

    /** Only the owner's tasks can tell a high port from one that the kernel has assigned. */
    private static boolean wasSteady(ClusterState state, Service owner, Task previous, int port) {
        ListeningPorts before = previous.status().ports();
        if (!before.reachable().contains(port) || (before.open().contains(port) && !before.servesSteadily(port))) {
            return false;
        }
        return state.tasks()
                .of(owner.id())
                .values()
                .anyMatch(task -> task.status().portsSinceReady().servesSteadily(port));
    }
}
