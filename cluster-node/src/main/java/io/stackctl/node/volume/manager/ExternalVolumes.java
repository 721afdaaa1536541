package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeNames;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.proto.VolumeQuery;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks that a stack's external volumes exist, as Compose does. The engine would create a missing one, empty. */
final class ExternalVolumes {
    private ExternalVolumes() {}

    /** The external volumes that the service does not mount yet, and that have no recorded location. */
    static Set<String> unconfirmed(ClusterState state, ServiceSpec spec) {
        Set<String> names = mountedBy(spec);
        names.removeIf(name -> hasLocation(state, name));
        if (!names.isEmpty()) {
            Lookup.serviceByName(state, spec.name()).ifPresent(live -> names.removeAll(mountedBy(state.spec(live))));
        }
        return names;
    }

    private static boolean hasLocation(ClusterState state, String name) {
        return state.volumes()
                .get(name)
                .filter(known -> !known.nodes().isEmpty() || known.hasTransferOrRestore())
                .isPresent();
    }

    private static Set<String> mountedBy(ServiceSpec spec) {
        var names = new TreeSet<String>();
        for (var mount : spec.container().mounts()) {
            if (mount instanceof MountSpec.Volume volume && isExternal(volume)) {
                names.addAll(VolumeNames.of(spec, volume));
            }
        }
        return names;
    }

    /** A volume that the stack owns has the stack's label. A disposable one may start empty. */
    private static boolean isExternal(MountSpec.Volume volume) {
        return volume.name().isPresent() && !volume.labels().containsKey(Namespace.LABEL) && !volume.disposable();
    }

    static void require(ClusterState state, List<ServiceSpec> services, VolumeNodes nodes) throws StatusException {
        var missing = new TreeSet<String>();
        services.forEach(spec -> missing.addAll(unconfirmed(state, spec)));
        if (missing.isEmpty()) {
            return;
        }
        var query =
                VolumeQuery.newBuilder().addAllNames(missing).setDiscover(true).build();
        var found = nodes.queryAllNodes(query, VolumeLimits.DISCOVERY_TIMEOUT).volumes();
        found.values().forEach(volumes -> missing.removeAll(volumes.keySet()));
        if (missing.isEmpty()) {
            return;
        }
        var silent = new TreeSet<>(state.nodes().keys().toList());
        silent.removeAll(found.keySet());
        String problem = silent.isEmpty()
                ? " exists on no node; correct its name"
                : " was not found, but may have its data on " + VolumeReasons.names(state, silent)
                        + ", which did not respond; bring the node back";
        throw Refusals.refused(missing.stream()
                .map(name -> "external volume " + name + problem
                        + ", or start with an empty volume: run `docker volume create " + name + "` on a node")
                .collect(Collectors.joining("\n")));
    }
}
