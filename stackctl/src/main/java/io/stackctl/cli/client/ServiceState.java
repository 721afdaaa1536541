package io.stackctl.cli.client;

import io.stackctl.cluster.Quarantine;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A service as a manager shows it.
 *
 * @param spec the current one
 * @param tasks all that are kept, in no order
 * @param stackName the owner's name; empty for a service made on its own
 * @param previous the spec before, where the manager was asked for the service in full and still has it
 * @param addresses its own, by the id of the network, such as {@code 10.0.1.5/24}
 * @param quarantine that of its stack, or its own if it belongs to no stack
 */
public record ServiceState(
        Service service,
        ServiceSpec spec,
        List<Task> tasks,
        Optional<String> stackName,
        Optional<ServiceSpec> previous,
        SortedMap<String, String> addresses,
        Optional<Quarantine> quarantine) {
    public ServiceState {
        tasks = List.copyOf(tasks);
        addresses = Immutable.sorted((Map<String, String>) addresses);
    }

    public ServiceState(
            Service service,
            ServiceSpec spec,
            List<Task> tasks,
            Optional<String> stackName,
            Optional<ServiceSpec> previous) {
        this(service, spec, tasks, stackName, previous, Immutable.emptyMap(), Optional.empty());
    }

    /** The quarantines that apply to these services, each once. */
    public static List<Quarantine> quarantines(List<ServiceState> services) {
        return services.stream()
                .flatMap(service -> service.quarantine().stream())
                .distinct()
                .toList();
    }

    public ServiceState(Service service, ServiceSpec spec, List<Task> tasks, Optional<String> stackName) {
        this(service, spec, tasks, stackName, Optional.empty());
    }

    public String name() {
        return service.name();
    }

    /** The name within the stack: {@code web} of {@code demo_web}. */
    public String shortName() {
        return stackName
                .map(stack -> stack + "_")
                .filter(name()::startsWith)
                .map(prefix -> name().substring(prefix.length()))
                .orElse(name());
    }
}
