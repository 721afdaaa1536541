package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.release.Release;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.List;
import java.util.stream.Stream;

/** The services that join an owner's network namespace, and so may be the ones that listen on its ports. */
public final class NetworkSidecars {
    private NetworkSidecars() {}

    public static List<Service> of(ClusterState state, Service owner) {
        return inRelease(state, owner)
                .filter(other -> joins(state.spec(other), state.spec(owner)))
                .toList();
    }

    /** A service's sidecars, or its owner. */
    public static List<Service> partners(ClusterState state, Service service) {
        ServiceSpec spec = state.spec(service);
        return inRelease(state, service)
                .filter(other -> joins(state.spec(other), spec) || joins(spec, state.spec(other)))
                .toList();
    }

    private static Stream<Service> inRelease(ClusterState state, Service service) {
        return Release.of(state, service).stream().flatMap(Release::services).filter(other -> !other.removing());
    }

    static boolean joins(ServiceSpec sidecar, ServiceSpec owner) {
        return owner.name().equals(SharedNamespaces.of(sidecar).get(SharedNamespaces.Kind.NETWORK));
    }

    /** Whether a sidecar starts only once the owner is ready, so that the owner must not wait for that sidecar's ports. */
    static boolean awaitsOwner(ServiceSpec sidecar, ServiceSpec owner) {
        String prefix = Namespace.of(sidecar).orElse("") + "_";
        return sidecar.dependencies().stream()
                .flatMap(dependencies -> dependencies.on().entrySet().stream())
                .anyMatch(entry ->
                        entry.getValue() != Condition.STARTED && owner.name().equals(prefix + entry.getKey()));
    }
}
