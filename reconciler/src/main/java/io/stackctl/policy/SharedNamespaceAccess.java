package io.stackctl.policy;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.spec.project.SharedNamespaces.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the access that a spec gains through shared Linux namespaces. Joining another service's network namespace gives
 * access to that service's networks. Processes in one PID or IPC namespace can control each other, so each service
 * there has the access of all the others.
 */
final class SharedNamespaceAccess {
    private SharedNamespaceAccess() {}

    /**
     * Returns the specs of all services in the same stack as {@code spec}, including older specs that their tasks still
     * run.
     */
    static List<ServiceSpec> stackSpecs(ClusterState state, ServiceSpec spec) {
        return Namespace.of(spec).stream()
                .flatMap(stack -> state.services()
                        .values()
                        .filter(service -> service.name().startsWith(stack + "_")))
                .flatMap(service -> specs(state, service))
                .toList();
    }

    private static Stream<ServiceSpec> specs(ClusterState state, Service service) {
        return Stream.concat(
                        Stream.of(service.spec()),
                        state.tasks()
                                .of(service.id())
                                .values()
                                .filter(Task::alive)
                                .map(Task::spec))
                .distinct()
                .flatMap(key -> state.specs().get(key).stream());
    }

    /** {@code direct} returns the violations in a spec's own settings. */
    static List<Violation> of(
            ServiceSpec spec, List<ServiceSpec> others, Function<ServiceSpec, List<Violation>> direct) {
        var found = new ArrayList<Violation>();
        for (var kind : Kind.values()) {
            for (var other : connected(spec, others, kind)) {
                direct.apply(other).stream()
                        .filter(violation ->
                                kind != Kind.NETWORK || violation.key().equals("networks"))
                        .forEach(violation -> found.add(
                                new Violation(Violation.SERVICES, spec.name(), kind.key(), "", violation.needs())));
            }
        }
        return found;
    }

    private static List<ServiceSpec> connected(ServiceSpec spec, List<ServiceSpec> others, Kind kind) {
        var found = new LinkedHashSet<ServiceSpec>();
        var queue = new ArrayDeque<>(List.of(spec));
        while (!queue.isEmpty()) {
            var next = queue.remove();
            others.stream()
                    .filter(other -> joins(next, other, kind) || (kind != Kind.NETWORK && joins(other, next, kind)))
                    .filter(other -> !other.name().equals(spec.name()) && found.add(other))
                    .forEach(queue::add);
        }
        return List.copyOf(found);
    }

    private static boolean joins(ServiceSpec spec, ServiceSpec owner, Kind kind) {
        return Optional.ofNullable(SharedNamespaces.of(spec).get(kind)).equals(Optional.of(owner.name()))
                && SharedNamespaces.joins(spec, owner);
    }
}
