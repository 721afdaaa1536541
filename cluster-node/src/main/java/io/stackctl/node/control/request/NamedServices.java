package io.stackctl.node.control.request;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.plan.ServiceOperations;
import io.stackctl.view.StackPhase;
import java.util.List;
import java.util.Optional;

/**
 * The services that a name refers to: all services of a stack, or one service by name or ID.
 *
 * @param stack present if the name refers to a stack
 */
public record NamedServices(String name, Optional<Stack> stack, List<Service> services) {
    public NamedServices {
        services = List.copyOf(services);
    }

    /** Returns a refusal if the name is unknown or ambiguous. */
    static Optional<RequestError> problem(ClusterState state, String name) {
        var stack = StackPhase.find(state, name, false);
        var named = Lookup.serviceByName(state, name);
        if (stack.isPresent() && named.isPresent() && !named.get().stack().equals(stack.map(Stack::id))) {
            return Optional.of(RequestError.of(
                    RequestError.Kind.INVALID,
                    "\"" + name + "\" is the name of both a stack and a service: refer to the service by its ID, "
                            + named.get().id()));
        }
        return stack.isPresent() || Lookup.service(state, name).isPresent()
                ? Optional.empty()
                : Optional.of(RequestError.of(RequestError.Kind.NOT_FOUND, ServiceOperations.unknown(state, name)));
    }

    /** Resolves a name. The result has no services if the name is unknown. */
    public static NamedServices of(ClusterState state, String name) {
        var stack = StackPhase.find(state, name, false);
        var services = stack.map(found -> StackPhase.services(state, found).stream()
                        .filter(service -> !service.removing())
                        .toList())
                .orElseGet(() -> Lookup.service(state, name).stream().toList());
        return new NamedServices(name, stack, services);
    }
}
