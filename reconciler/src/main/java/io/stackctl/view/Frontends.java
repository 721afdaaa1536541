package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TransitPort;
import io.stackctl.port.ClientStops;
import io.stackctl.port.TargetPorts;
import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the frontends of one service: its published ports with their serving tasks. */
final class Frontends {
    static final Comparator<Frontend> ORDER = Comparator.comparingInt(Frontend::port)
            .thenComparing(Frontend::protocol)
            .thenComparing(frontend -> frontend.hostAddress().orElse(""))
            .thenComparing(Frontend::service);

    private static final Comparator<Frontend.Backend> BY_TASK = Comparator.comparing(Frontend.Backend::task);

    private Frontends() {}

    /** {@code before} is the previous result for the service, whose objects are reused where equal. */
    static List<Frontend> of(ClusterState state, Service service, List<Frontend> before) {
        var current = of(state, service);
        if (current.size() != before.size()) {
            return current;
        }
        var shared = new ArrayList<Frontend>();
        for (int i = 0; i < current.size(); i++) {
            var old = before.get(i).backends();
            shared.add(current.get(i)
                    .with(ListChanges.reusingEqual(old, current.get(i).backends(), BY_TASK)));
        }
        return shared.equals(before) ? before : List.copyOf(shared);
    }

    static List<Frontend> inOrder(Table<ServiceId, List<Frontend>> byService) {
        return byService.values().flatMap(List::stream).sorted(ORDER).toList();
    }

    /** Host-mode ports are omitted because the engine handles them. */
    private static List<Frontend> of(ClusterState state, Service service) {
        var tasks = state.tasks().of(service.id());
        if (service.ports().isEmpty() || service.removing() || ClientStops.areAllStopped(tasks)) {
            return List.of();
        }
        var serving = ServiceDnsNames.serving(tasks);
        var leaving = ServiceDnsNames.forwardedOnly(tasks);
        var targets = new TargetPorts(state, service);
        var transit = TransitPort.lookup(service.transit());
        return service.ports().stream()
                .filter(port -> port.mode() == PortSpec.PublishMode.INGRESS)
                .flatMap(port -> port.published().stream()
                        .map(number -> frontend(
                                state,
                                service,
                                port,
                                number,
                                transit.apply(port),
                                backends(state, targets, port, serving),
                                backends(state, targets, port, leaving))))
                .toList();
    }

    private static Frontend frontend(
            ClusterState state,
            Service service,
            PortSpec port,
            int number,
            Optional<TransitPort> transit,
            List<Frontend.Backend> serving,
            List<Frontend.Backend> leaving) {
        return new Frontend(
                number,
                port.protocol(),
                port.hostAddress(),
                service.id(),
                service.name(),
                serving,
                leaving,
                transit.map(TransitPort::number),
                port.parkTimeout(),
                port.proxyProtocol(),
                parkedServicePort(state, service, port));
    }

    /**
     * The port on the service's virtual IPs at which connections from containers wait for a serving task ({@code
     * x-park}). Empty for PROXY protocol ports, whose header would be prepended to a container's data, and for ports
     * bound to one address, which containers cannot reach.
     */
    private static Optional<Frontend.ServicePort> parkedServicePort(
            ClusterState state, Service service, PortSpec port) {
        boolean parked = port.parkTimeout().isPresent()
                && port.protocol() == PortSpec.Protocol.TCP
                && port.hostAddress().isEmpty()
                && !port.proxyProtocol();
        if (!parked) {
            return Optional.empty();
        }
        // An address that is reserved on a network that the service has left must not lead to its tasks.
        var addresses = service.addresses().entrySet().stream()
                .filter(entry -> state.networks()
                        .get(entry.getKey())
                        .filter(network -> state.spec(service).networks().stream()
                                .anyMatch(attachment -> attachment.network().equals(network.name())))
                        .isPresent())
                .map(Map.Entry::getValue)
                .toList();
        return addresses.isEmpty() ? Optional.empty() : Optional.of(new Frontend.ServicePort(addresses, port.target()));
    }

    /** If no task's version has the port, there is no harm in trying them all, unless connections can wait for one that has. */
    private static List<Frontend.Backend> backends(
            ClusterState state, TargetPorts targets, PortSpec port, List<Task> tasks) {
        boolean triesAll = port.parkTimeout().isEmpty()
                && tasks.stream().allMatch(task -> targets.of(task, port).isEmpty());
        return tasks.stream()
                .filter(task -> !task.addresses().isEmpty())
                .filter(task -> triesAll || targets.of(task, port).isPresent())
                .map(task -> new Frontend.Backend(
                        task.key(),
                        task.addresses().getFirst().address(),
                        targets.of(task, port).orElse(port.target()),
                        task.node()
                                .filter(node -> Endpoints.address(state, node).isPresent())
                                .flatMap(state.nodes()::get)
                                .flatMap(Node::transit)))
                .sorted(BY_TASK)
                .toList();
    }
}
