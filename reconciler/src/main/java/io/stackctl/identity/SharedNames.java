package io.stackctl.identity;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tells a node which container names of its tasks another service has too. The fact is a service label that exists only
 * in the task's assignment, so a worker knows it without a manager, and it reaches no container.
 */
public final class SharedNames {
    /** The name ends the key, and the value is another service that has the name. */
    private static final String LABEL = "io.stackctl.shared-name:";

    private SharedNames() {}

    /** Returns the spec with a label for each name that it shares. */
    public static ServiceSpec marked(ClusterState state, ServiceSpec spec) {
        if (!ProjectLifecycle.applies(spec)) {
            return spec;
        }
        var labels = new TreeMap<>(spec.labels());
        state.services()
                .values()
                .flatMap(service -> claim(state, service).stream())
                .forEach(other -> between(spec, other).forEach(name -> labels.put(LABEL + name, other.name())));
        return labels.equals(spec.labels()) ? spec : spec.withLabels(labels);
    }

    /** Another service that has the name, according to a spec from {@link #marked}. */
    public static Optional<String> otherService(ServiceSpec assigned, String name) {
        return Optional.ofNullable(assigned.labels().get(LABEL + name));
    }

    /** The spec by which the service has container names. Empty outside a project, and once it is being removed. */
    public static Optional<ServiceSpec> claim(ClusterState state, Service service) {
        return service.removing()
                ? Optional.empty()
                : state.specs().get(service.spec()).filter(ProjectLifecycle::applies);
    }

    /** The names that one of two different services chose and that the other has too. */
    public static Stream<String> between(ServiceSpec one, ServiceSpec other) {
        if (one.name().equals(other.name())) {
            return Stream.empty();
        }
        return Stream.concat(ComposeIdentity.chosenNames(one), ComposeIdentity.chosenNames(other))
                .filter(name ->
                        ComposeIdentity.hasContainerNamed(one, name) && ComposeIdentity.hasContainerNamed(other, name));
    }
}
