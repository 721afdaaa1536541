package io.stackctl.cluster;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The unit that is quarantined to contain a bug: a stack with everything in it, or a service that belongs to no stack.
 */
public sealed interface Workload extends Comparable<Workload> {

    /** A stack. */
    record OfStack(StackId id) implements Workload {}

    /** A standalone service. */
    record OfService(ServiceId id) implements Workload {}

    static Workload of(Service service) {
        return service.stack().<Workload>map(OfStack::new).orElseGet(() -> new OfService(service.id()));
    }

    /** Empty if the service does not exist. */
    static Optional<Workload> of(ClusterState state, ServiceId service) {
        return state.services().get(service).map(Workload::of);
    }

    /** All workloads of the cluster, sorted. */
    static List<Workload> all(ClusterState state) {
        var all = new TreeSet<Workload>();
        state.stacks().forEach((id, _) -> all.add(new OfStack(id)));
        state.services().forEach((_, service) -> all.add(of(service)));
        return List.copyOf(all);
    }

    /**
     * Returns the name of the stack or service, or empty if the workload no longer exists. A service that a stack has
     * adopted is no longer a workload.
     */
    default Optional<String> nameIn(ClusterState state) {
        return switch (this) {
            case OfStack(var id) -> state.stacks().get(id).map(Stack::name);
            case OfService(var id) ->
                state.services()
                        .get(id)
                        .filter(service -> service.stack().isEmpty())
                        .map(Service::name);
        };
    }

    /** {@code stack} or {@code service}. */
    default String kind() {
        return switch (this) {
            case OfStack _ -> "stack";
            case OfService _ -> "service";
        };
    }

    /** The ID of the stack or service. */
    default String key() {
        return switch (this) {
            case OfStack(var id) -> id.value();
            case OfService(var id) -> id.value();
        };
    }

    @Override
    default int compareTo(Workload other) {
        int byKind = kind().compareTo(other.kind());
        return byKind != 0 ? byKind : key().compareTo(other.key());
    }
}
