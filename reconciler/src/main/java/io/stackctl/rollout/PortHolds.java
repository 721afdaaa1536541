package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the conclusive losses of a port that keep a task out of service without a limit. See {@link PortReadiness}. */
final class PortHolds {
    private PortHolds() {}

    /** The lost port that keeps a task from running although its agent reports it as ready. */
    static Optional<PortLoss> lossBeforeRunning(ClusterState state, Service service, Task task, ListeningPorts ports) {
        Optional<PortLoss> ofOwner = lossOfOwner(state, service, task, ports);
        if (ofOwner.isPresent()
                || (ports.closed().isEmpty() && ports.unreachable().isEmpty())) {
            return ofOwner;
        }
        return conclusiveLoss(state, service, task, ports)
                .filter(_ -> !sidecarAwaits(state, service))
                .filter(loss -> ports.unreachable().contains(loss.port()) || !keepsSidecarsOut(state, service, task));
    }

    private static Optional<PortLoss> lossOfOwner(
            ClusterState state, Service service, Task task, ListeningPorts ports) {
        if (SharedNamespaces.of(state.spec(service)).isEmpty()
                || !(service.progress() instanceof Progress.Rolling)
                || PortReadiness.isRestoring(state, service)) {
            return Optional.empty();
        }
        return Predecessors.of(state, state.tasks().of(service.id()).values(), task)
                .flatMap(previous -> OwnerPorts.loss(state, service, previous, ports));
    }

    private static Optional<PortLoss> conclusiveLoss(
            ClusterState state, Service service, Task task, ListeningPorts ports) {
        ServiceSpec own = state.spec(task.spec());
        if (PortReadiness.isRestoring(state, service)) {
            // The restored version may never have had the port, so only the rejected version waits without a limit.
            return state.spec(service).keepsTasksOf(own) ? Optional.empty() : lossOfRejectedVersion(task, ports);
        }
        return Predecessors.of(state, state.tasks().of(service.id()).values(), task)
                .or(() -> Predecessors.servingPeers(state, service)
                        .filter(peer ->
                                state.spec(service).keepsTasksOf(own) && !own.keepsTasksOf(state.spec(peer.spec())))
                        .findFirst())
                .flatMap(previous -> PortLoss.firstConclusive(PortLoss.between(state, service, previous, ports)));
    }

    private static Optional<PortLoss> lossOfRejectedVersion(Task task, ListeningPorts ports) {
        boolean staysCutOff = task.status().held() && ports.reachable().isEmpty();
        return Stream.concat(
                        ports.closed().stream(), ports.unreachable().stream().filter(_ -> staysCutOff))
                .findFirst()
                .map(port -> PortLoss.of(ports, port, ports.closed().contains(port), true));
    }

    /** The lost port that keeps a running replacement from serving, because all of its listeners are unreachable. */
    static Optional<PortLoss> lateLoss(ClusterState state, Service service, Task task, ListeningPorts ports) {
        boolean unfinished =
                service.progress() instanceof Progress.Rolling || service.progress() instanceof Progress.Paused;
        if (!unfinished || ports.unreachable().isEmpty() || !ports.reachable().isEmpty()) {
            return Optional.empty();
        }
        boolean isCurrent = state.spec(service).keepsTasksOf(state.spec(task.spec()));
        if (isCurrent && (PortReadiness.isRestoring(state, service) || sidecarAwaits(state, service))) {
            return Optional.empty();
        }
        return Predecessors.of(state, state.tasks().of(service.id()).values(), task)
                .or(() -> Predecessors.servingPeers(state, service).findFirst())
                .filter(previous -> previous.serving() instanceof Serving.InRotation
                        || task.version().equals(service.version()))
                .flatMap(previous -> PortLoss.firstConclusive(PortLoss.between(state, service, previous, ports)));
    }

    /** A sidecar, which may be the one that listens, cannot join while the old and the new owner both run on its node. */
    static boolean keepsSidecarsOut(ClusterState state, Service owner, Task task) {
        return !NetworkSidecars.of(state, owner).isEmpty()
                && state.tasks()
                        .of(owner.id())
                        .values()
                        .anyMatch(other -> !other.key().equals(task.key())
                                && other.alive()
                                && other.occupiesSlot()
                                && other.node().equals(task.node()));
    }

    private static boolean sidecarAwaits(ClusterState state, Service owner) {
        return NetworkSidecars.of(state, owner).stream()
                .anyMatch(sidecar -> NetworkSidecars.awaitsOwner(state.spec(sidecar), state.spec(owner)));
    }
}
