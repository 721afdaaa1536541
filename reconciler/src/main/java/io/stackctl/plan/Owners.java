package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.RunOnce;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Looks up objects and their owners by name. Objects that are being removed have released their names, so a new object
 * can coexist with them.
 */
public final class Owners {
    private Owners() {}

    public static Optional<Stack> stack(ClusterState state, String name) {
        return state.stacks()
                .values()
                .filter(stack -> !stack.removing() && stack.name().equals(name))
                .findFirst();
    }

    /** Whether the owning stack is removed or being removed, along with its objects. */
    static boolean isRemoving(ClusterState state, Optional<StackId> owner) {
        return owner.isPresent()
                && state.stacks().get(owner.get()).map(Stack::removing).orElse(true);
    }

    public static Optional<String> name(ClusterState state, Optional<StackId> owner) {
        return owner.flatMap(id -> state.stacks().get(id)).map(Stack::name);
    }

    static Stream<Service> services(ClusterState state) {
        return state.services().values().filter(service -> !service.removing());
    }

    static Stream<Service> services(ClusterState state, StackId stack) {
        return services(state).filter(service -> service.stack().equals(Optional.of(stack)));
    }

    static Optional<Service> service(ClusterState state, String name) {
        return services(state).filter(service -> service.name().equals(name)).findFirst();
    }

    static Stream<Network> networks(ClusterState state) {
        return state.networks().values().filter(network -> !network.removing());
    }

    static Optional<Network> network(ClusterState state, String name) {
        return networks(state).filter(network -> network.name().equals(name)).findFirst();
    }

    /**
     * Whether {@code stackctl run} created the service from one of the stack's services. Such a service is removed with
     * the stack, but belongs to no revision.
     */
    static boolean isRunOf(ClusterState state, Service service, Stack stack) {
        var spec = state.spec(service);
        return service.stack().isEmpty()
                && RunOnce.source(spec).isPresent()
                && stack.name().equals(spec.labels().get(Namespace.LABEL));
    }

    /** The stack's services, pre-deploy jobs and one-off {@code run} services. */
    static Stream<Service> members(ClusterState state, Stack stack) {
        return services(state)
                .filter(service -> service.stack().equals(Optional.of(stack.id())) || isRunOf(state, service, stack));
    }

    /** Strips the stack prefix from a service name. */
    static String shortName(String stack, String service) {
        var prefix = stack + "_";
        return service.startsWith(prefix) ? service.substring(prefix.length()) : service;
    }
}
