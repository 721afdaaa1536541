package io.stackctl.node.control.probe;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.Mode;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.TasksBySpec;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A port that a service is about to publish and that no service or task holds yet. */
record NewPort(ServiceSpec service, PortSpec port) {
    /**
     * Finds the newly published ports. A service holds its ports until its last task is gone, and a task in host mode
     * holds the ports of its own spec, even if the service has changed since.
     */
    static List<NewPort> of(List<ServiceSpec> services, ClusterState state) {
        var requested = services.stream()
                .flatMap(service -> service.ports().stream()
                        .filter(port -> port.published().isPresent())
                        .map(port -> new NewPort(service, port)))
                .toList();
        var unpublished = requested.isEmpty()
                ? requested
                : without(requested, state.services().values().flatMap(service -> service.ports().stream()));
        return unpublished.isEmpty() ? unpublished : without(unpublished, taskPorts(state, unpublished));
    }

    private static Stream<PortSpec> taskPorts(ClusterState state, List<NewPort> requested) {
        var numbers =
                requested.stream().map(candidate -> candidate.port.published()).collect(Collectors.toSet());
        return TasksBySpec.matching(
                        state,
                        spec -> spec.ports().stream().map(PortSpec::published).anyMatch(numbers::contains))
                .filter(Task::alive)
                .map(Task::spec)
                .distinct()
                .flatMap(spec -> state.spec(spec).ports().stream());
    }

    private static List<NewPort> without(List<NewPort> requested, Stream<PortSpec> held) {
        var byNumber = held.collect(Collectors.groupingBy(PortSpec::published));
        return requested.stream()
                .filter(candidate -> byNumber.getOrDefault(candidate.port.published(), List.of()).stream()
                        .noneMatch(candidate.port::overlaps))
                .toList();
    }

    /** Whether a task of the service can be scheduled on that node. */
    boolean mayRunOn(Node node) {
        return !service.mode().equals(new Mode.Replicated(0))
                && node.availability() == Node.Availability.ACTIVE
                && Constraints.allowed(service.placement()).test(node);
    }
}
