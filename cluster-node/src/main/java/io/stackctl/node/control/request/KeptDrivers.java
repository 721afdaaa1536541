package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.plan.ServicePlans;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.stream.Stream;

/** Warns when a service keeps the driver of an existing volume instead of the requested one. A stack's plan has its own warning. */
final class KeptDrivers {
    private KeptDrivers() {}

    static List<String> warnings(ClusterState before, ServiceSpec requested, ServicePlans.Outcome.Accepted accepted) {
        ServiceSpec stored = storedSpec(before, accepted);
        return volumes(requested)
                .filter(wanted -> volumes(stored)
                        .anyMatch(kept ->
                                kept.target().equals(wanted.target()) && kept.onNodeDisk() != wanted.onNodeDisk()))
                .flatMap(volume -> volume.name().stream())
                .map(name -> "volume " + name
                        + " already exists with another driver or device, and the service uses it as it is;"
                        + " give the volume another name to change its storage")
                .toList();
    }

    private static ServiceSpec storedSpec(ClusterState before, ServicePlans.Outcome.Accepted accepted) {
        for (Change change : accepted.changes()) {
            if (change instanceof Change.PutSpec(var key, var spec)
                    && key.equals(accepted.service().spec())) {
                return spec;
            }
        }
        return before.spec(accepted.service());
    }

    private static Stream<MountSpec.Volume> volumes(ServiceSpec spec) {
        return spec.container().mounts().stream()
                .filter(MountSpec.Volume.class::isInstance)
                .map(MountSpec.Volume.class::cast);
    }
}
