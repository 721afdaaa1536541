package io.stackctl.release;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.spec.Mode;

/** Tells a canary that awaits a decision from one that covers its whole service. */
public final class Canaries {
    private Canaries() {}

    /**
     * Whether the release gave the service more replicas than its canary has. Such a canary awaits promotion even if the
     * service has since been scaled down, because the replicas that are added later must not get the untested version.
     */
    public static boolean limitsReleasedReplicas(ClusterState state, Service service) {
        return service.canary()
                .flatMap(slots -> Release.of(state, service)
                        .flatMap(release -> release.key(service.id()))
                        .flatMap(state.specs()::get)
                        .filter(released -> released.mode() instanceof Mode.Replicated(int count) && count > slots))
                .isPresent();
    }
}
