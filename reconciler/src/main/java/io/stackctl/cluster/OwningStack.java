package io.stackctl.cluster;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the name of the stack that an object belongs to, which is empty for a standalone object. An object that no
 * stack manages, such as the service that {@code stackctl run} creates, belongs to the stack named in its namespace
 * label.
 */
public final class OwningStack {
    private OwningStack() {}

    public static String of(ClusterState state, Service service) {
        return of(
                state,
                service.stack(),
                state.specs().get(service.spec()).map(ServiceSpec::labels).orElse(Immutable.emptyMap()));
    }

    public static String of(ClusterState state, Network network) {
        return of(state, network.stack(), network.spec().labels());
    }

    public static String of(ClusterState state, StoredSecret secret) {
        return of(state, secret.stack(), secret.labels());
    }

    public static String of(ClusterState state, StoredConfig config) {
        return of(state, config.stack(), config.labels());
    }

    /** Returns an empty optional if there is no such service. */
    public static Optional<String> of(ClusterState state, ServiceId id) {
        return state.services().get(id).map(service -> of(state, service));
    }

    private static String of(ClusterState state, Optional<StackId> stack, Map<String, String> labels) {
        return stack.flatMap(state.stacks()::get)
                .map(Stack::name)
                .orElseGet(() -> labels.getOrDefault(Namespace.LABEL, ""));
    }
}
