package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.spec.ServiceSpec;
import java.util.Optional;

/**
 * A service as planned.
 *
 * @param before the existing service, if any
 * @param liveSpec the existing service's spec
 * @param after the planned service; equal to {@code before} if nothing changes
 * @param spec the planned spec, with its secrets and configs pinned to specific versions
 */
record PlannedService(Optional<Service> before, Optional<ServiceSpec> liveSpec, Service after, ServiceSpec spec) {
    static PlannedService created(Service service, ServiceSpec spec) {
        return new PlannedService(Optional.empty(), Optional.empty(), service, spec);
    }

    static PlannedService changed(ClusterState state, Service live, Service after, ServiceSpec spec) {
        return new PlannedService(Optional.of(live), Optional.of(state.spec(live)), after, spec);
    }

    boolean isNew() {
        return before.isEmpty();
    }

    /** Whether the service gets a different spec version. */
    boolean changesVersion() {
        return before.isEmpty() || !before.get().version().equals(after.version());
    }

    /** Whether the service returns to an earlier spec. */
    boolean rollsBack() {
        return changesVersion() && after.progress().isRollingBack();
    }

    boolean replacesTasks() {
        return liveSpec.map(live -> Replacement.needed(live, spec)).orElse(false);
    }
}
