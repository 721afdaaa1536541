package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Workload;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The work that a tick must examine.
 *
 * @param dirtyServices the services that may need changes, in ID order
 * @param sweeps whether objects other than services and tasks may need changes
 * @param wakeAt the earliest time at which a currently idle service must be examined again
 * @param checksGateways whether a sweep must look for the gateways of removed nodes
 */
record TickWork(List<ServiceId> dirtyServices, boolean sweeps, Optional<Instant> wakeAt, boolean checksGateways) {
    TickWork(List<ServiceId> dirtyServices, boolean sweeps, Optional<Instant> wakeAt) {
        this(dirtyServices, sweeps, wakeAt, true);
    }

    static TickWork everything(ClusterState state) {
        return new TickWork(state.services().keys().toList(), true, Optional.empty());
    }

    /** This work without the services of the given workloads. */
    TickWork without(SortedSet<Workload> skipped, ClusterState state) {
        if (skipped.isEmpty()) {
            return this;
        }
        var remaining = dirtyServices.stream()
                .filter(id -> Workload.of(state, id)
                        .filter(workload -> skipped.contains(workload))
                        .isEmpty())
                .toList();
        return new TickWork(remaining, sweeps, wakeAt, checksGateways);
    }

    boolean has(ServiceId service) {
        return Collections.binarySearch(dirtyServices, service) >= 0;
    }

    boolean isEmpty() {
        return dirtyServices.isEmpty() && !sweeps;
    }
}
