package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.port.TargetPorts;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A port that a task served, and its replacement does not, or not on every network.
 *
 * @param address where the replacement listens on it instead, if anywhere
 * @param conclusive whether clients are certainly cut off
 */
record PortLoss(int port, boolean published, Optional<String> address, boolean conclusive) {
    static PortLoss of(ListeningPorts now, int port, boolean published, boolean conclusive) {
        boolean listens = now.unreachable().contains(port) || now.reachable().contains(port);
        return new PortLoss(port, published, listens ? Optional.of(now.addressOf(port)) : Optional.empty(), conclusive);
    }

    /** Compares a task with the ports of its replacement. Published ports come first. */
    static List<PortLoss> between(ClusterState state, Service service, Task previous, ListeningPorts now) {
        ServiceSpec spec = state.specs().get(service.spec()).orElse(null);
        ListeningPorts before = previous.status().ports();
        if (spec == null || !SlotHealth.isLongRunning(spec) || !before.isKnown()) {
            return List.of();
        }
        var targets = new TargetPorts(state, service);
        var losses = new ArrayList<PortLoss>();
        for (PortSpec port : spec.ports()) {
            if (port.protocol() == PortSpec.Protocol.TCP && now.closed().contains(port.target())) {
                targets.of(previous, port)
                        .filter(before.open()::contains)
                        .ifPresent(old -> losses.add(of(now, port.target(), true, before.servesSteadily(old))));
            }
        }
        ServiceSpec earlier = state.specs()
                .get(new SpecKey(service.id(), targets.lastVersionOf(previous)))
                .orElse(spec);
        boolean mayFail = now.reachable().isEmpty() && spec.update().onFailure() != Rollout.OnFailure.CONTINUE;
        for (int port : before.reachable()) {
            if (publishes(spec, port) || now.reachable().contains(port)) {
                continue;
            }
            boolean unreachable = now.unreachable().contains(port);
            boolean wasPublished = publishes(earlier, port) || ownerHasDropped(state, service, port);
            if (unreachable || !isReplacedHarmlessly(port, wasPublished, before, now)) {
                // Whoever stops publishing a port has said that clients no longer need it.
                boolean cutsOff = unreachable && mayFail && !publishes(earlier, port);
                losses.add(
                        of(now, port, false, cutsOff && (keepsServing(previous, spec) || hasClients(state, service))));
            }
        }
        return List.copyOf(losses);
    }

    /** Whether a failure would keep the previous task, which serves any clients that the specs do not show. */
    private static boolean keepsServing(Task previous, ServiceSpec spec) {
        return previous.occupiesSlot() && spec.update().order() == Rollout.Order.START_FIRST;
    }

    /** Services that share a network namespace also share their clients. */
    private static boolean hasClients(ClusterState state, Service service) {
        Optional<String> namespace = Namespace.of(state.spec(service));
        List<ServiceSpec> stack = state.services()
                .values()
                .filter(other -> !other.removing())
                .map(state::spec)
                .filter(other -> Namespace.of(other).equals(namespace))
                .toList();
        return Stream.concat(Stream.of(service), NetworkSidecars.partners(state, service).stream())
                .anyMatch(member -> ServiceClients.exist(state.spec(member), /* listens= */ true, stack));
    }

    /** The ports that remain reachable, but no longer on every network. The lost network may have had no client. */
    static Stream<PortLoss> onSomeNetwork(Task previous, Task task) {
        ListeningPorts now = task.status().ports();
        return now.reachable().stream()
                .filter(port -> task.addresses().stream()
                        .anyMatch(own -> !now.accepts(port, own.address()) && accepts(previous, port, own.network())))
                .map(port -> of(now, port, false, false));
    }

    private static boolean accepts(Task task, int port, NetworkId network) {
        ListeningPorts ports = task.status().ports();
        return ports.reachable().contains(port)
                && (ports.bindingsOf(port).isEmpty()
                        || task.addresses().stream()
                                .anyMatch(own -> own.network().equals(network) && ports.accepts(port, own.address())));
    }

    static Optional<PortLoss> firstConclusive(List<PortLoss> losses) {
        return losses.stream().filter(PortLoss::conclusive).findFirst();
    }

    /** Whether the last edit of the service whose network namespace this one joins stopped publishing the port. */
    private static boolean ownerHasDropped(ClusterState state, Service service, int port) {
        return NetworkSidecars.partners(state, service).stream()
                .filter(owner -> !publishes(state.spec(owner), port))
                .flatMap(owner ->
                        owner
                                .previous()
                                .flatMap(version -> state.specs().get(new SpecKey(owner.id(), version)))
                                .stream())
                .anyMatch(previous -> publishes(previous, port));
    }

    /** Clients follow a published port, and the kernel assigns a new port to each task. A call by name follows no move. */
    private static boolean isReplacedHarmlessly(
            int port, boolean wasPublished, ListeningPorts before, ListeningPorts now) {
        if (wasPublished) {
            return mayHaveMoved(port, before, now);
        }
        return ListeningPorts.isEphemeral(port)
                && now.reachable().stream()
                        .anyMatch(other -> ListeningPorts.isEphemeral(other)
                                && !before.reachable().contains(other));
    }

    /** Whether the port may yet open. That is unlikely if the program listens on a new port instead. */
    boolean isWorthAwaiting(ListeningPorts before, ListeningPorts now) {
        return published || now.unreachable().contains(port) || !mayHaveMoved(port, before, now);
    }

    /** A new port that the kernel may have assigned stands in only for another of that kind. */
    private static boolean mayHaveMoved(int port, ListeningPorts before, ListeningPorts now) {
        return now.reachable().stream()
                .filter(other -> !before.reachable().contains(other))
                .anyMatch(
                        other -> ListeningPorts.isEphemeral(port) || now.open().contains(other));
    }

    private static boolean publishes(ServiceSpec spec, int target) {
        return spec.ports().stream()
                .anyMatch(port -> port.protocol() == PortSpec.Protocol.TCP && port.target() == target);
    }

    String description() {
        return "not listening on port " + port
                + address.map(text -> " except on " + text).orElse("") + ", which the previous task served";
    }

    String remedy() {
        return "listen on 0.0.0.0:" + port
                + (published ? ", or stop publishing the port" : ", or deploy once with failure_action: continue");
    }
}
