package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.release.Release;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.List;

/** The services that join an owner's network namespace, and so may be the ones that listen on its ports. */
public final class NetworkSidecars {
    private NetworkSidecars() {}

    public static List<Service> of(ClusterState state, Service owner) {
        String name = state.spec(owner).name();
        return Release.of(state, owner).stream()
                .flatMap(Release::services)
                .filter(other -> !other.removing())
                .filter(other ->
                        name.equals(SharedNamespaces.of(state.spec(other)).get(SharedNamespaces.Kind.NETWORK)))
                .toList();
    }

    /** Whether a sidecar starts only once the owner is ready, so that the owner must not wait for that sidecar's ports. */
    public static boolean awaitsOwner(ClusterState state, Service sidecar, Service owner) {
        ServiceSpec spec = state.spec(sidecar);
        String prefix = Namespace.of(spec).orElse("") + "_";
        return spec.dependencies().stream()
                .flatMap(dependencies -> dependencies.on().entrySet().stream())
                .anyMatch(entry -> entry.getValue() != Condition.STARTED
                        && state.spec(owner).name().equals(prefix + entry.getKey()));
    }
}
