package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the order for a service whose file sets none: start-first where that is safe and someone would notice the
 * outage. Plans, updates, rollbacks, restarts and moves all ask here.
 */
public final class DefaultOrder {
    private final ClusterState state;
    private final Service service;
    private final ServiceSpec next;
    private final boolean ownsSharedNamespace;
    private final boolean hasClientsIfListening;

    /** {@code next} is the spec of the service's new tasks. */
    public DefaultOrder(ClusterState state, Service service, ServiceSpec next) {
        this.state = state;
        this.service = service;
        this.next = next;
        List<ServiceSpec> stack = stackOf(state, service);
        ownsSharedNamespace = stack.stream().anyMatch(other -> SharedNamespaces.joins(other, next));
        hasClientsIfListening = ServiceClients.exist(next, /* listens= */ true, stack);
    }

    /** Decides for the replacement of one task. */
    public OrderReason of(Task old) {
        ServiceSpec outgoing = state.spec(old.spec());
        return OrderReason.ONE_SHOT
                .when(!SlotHealth.isLongRunning(next) || !SlotHealth.isLongRunning(outgoing))
                .or(() -> ExclusiveResources.between(next, outgoing, old))
                .or(() -> OrderReason.OUTGOING_VERSION.when(rollsBackStopFirstVersion(outgoing)))
                .or(() -> OrderReason.SHARED_NAMESPACE.when(ownsSharedNamespace))
                .or(() -> OrderReason.UNSEEN_PORTS.when(hasClientsIfListening && dependsOnUnseenPorts(outgoing, old)))
                .or(() -> OrderReason.NO_CLIENTS.when(!hasClients(old)))
                .or(() -> old.node().flatMap(state.nodes()::get).flatMap(this::onNode))
                .orElse(OrderReason.HAS_CLIENTS);
    }

    /** The restored file cannot know that the outgoing version must run alone. */
    private boolean rollsBackStopFirstVersion(ServiceSpec outgoing) {
        Optional<ServiceSpec> replaced =
                service.previous().flatMap(version -> state.specs().get(new SpecKey(service.id(), version)));
        return service.progress().isRollingBack()
                && Stream.concat(Stream.of(outgoing), replaced.stream())
                        .flatMap(spec -> Stream.of(spec.update(), spec.rollback()))
                        .anyMatch(rollout -> rollout.order() == Rollout.Order.STOP_FIRST && !rollout.orderUnset());
    }

    /**
     * A running task reports no ports in a sandbox, or on a kernel without socket diagnostics. Only its spec can then show
     * that it has clients, and only a health check that its replacement is ready for them.
     */
    private boolean dependsOnUnseenPorts(ServiceSpec outgoing, Task old) {
        return old.phase() == Phase.RUNNING
                && old.status().ports().equals(ListeningPorts.UNKNOWN)
                && !(hasClients(old) && replacementHasHealthCheck(outgoing, old));
    }

    /** A check that the old task has passed although its spec declares none is the image's. */
    private boolean replacementHasHealthCheck(ServiceSpec outgoing, Task old) {
        return next.container().declaresHealthCheck()
                || (old.status().health().passed()
                        && !outgoing.container().declaresHealthCheck()
                        && next.container()
                                .healthcheck()
                                .filter(Healthcheck::disabled)
                                .isEmpty());
    }

    private boolean hasClients(Task old) {
        ListeningPorts ports = old.status().ports();
        boolean listens = !ports.reachable().isEmpty() || !ports.udp().isEmpty();
        return listens ? hasClientsIfListening : ServiceClients.exist(next, /* listens= */ false, List.of());
    }

    /** Missing specs are skipped, because a quarantined service may have lost one. */
    private static List<ServiceSpec> stackOf(ClusterState state, Service service) {
        return state.services()
                .values()
                .filter(other -> other.stack().equals(service.stack()) && !other.removing() && !other.preDeploy())
                .flatMap(other -> state.specs().get(other.spec()).stream())
                .toList();
    }

    /** The memory of a node that takes no new task does not matter, because the second copy runs elsewhere. */
    private Optional<OrderReason> onNode(Node node) {
        if (!node.takesNewTasks()) {
            return Optional.empty();
        }
        return OrderReason.LOW_MEMORY.when(node.description().tooLargeToDouble().contains(service.id()));
    }
}
