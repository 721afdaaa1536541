package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;

/** Decides whether a replacement starts first. The scheduler can still fall back to stop-first for lack of room. */
public final class UpdateOrder {
    private UpdateOrder() {}

    /** Whether the replacement runs beside the old task. */
    public static boolean startsFirst(ClusterState state, Service service, ServiceSpec spec, Task old, Rollout policy) {
        ServiceSpec outgoing = state.spec(old.spec());
        Rollout.Order order = policy.orderUnset()
                ? new DefaultOrder(state, service, spec).of(old).order()
                : spec.order(policy);
        return order == Rollout.Order.START_FIRST
                // No task starts beside a leased one, even if the update removes the lease.
                && outgoing.timings().lease().isEmpty()
                && !hasAnonymousData(spec, outgoing, old)
                && !Mounts.hasUnobservedData(spec, outgoing, old)
                && !SlotUpdates.keepsSingleWriter(service, spec, outgoing, old.slot())
                // A new volume takes over the old task's writable copy of uploaded files, so that task must have
                // stopped.
                && !ArchiveConfigs.mountsVolumeOverWritableCopy(spec.container(), outgoing.container());
    }

    /** Whether a task of {@code next} would take over data from an anonymous volume, which the file never asked two tasks to share. */
    public static boolean hasAnonymousData(ServiceSpec next, ServiceSpec outgoing, Task old) {
        return !old.status().writtenStorage().isEmpty()
                && AnonymousVolumes.takesOver(next, outgoing)
                && Mounts.of(next, old).stream()
                        .anyMatch(mount ->
                                mount.place() == Mount.Place.ANONYMOUS && mount.hasDataOf(old) && !mount.concurrent());
    }
}
