package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.volume.VolumeNames;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.VolumeQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the containers outside the cluster that write to storage which a deploy's services are about to write. */
final class ForeignWriters {
    /** {@code source} is what the engine knows: the volume's name, or the path of a data directory. */
    private record Storage(String volume, String source, boolean exclusive) {}

    private ForeignWriters() {}

    /** Refuses a project that adopts a volume of its own in use. Returns warnings where the sharing may be intended. */
    static List<String> check(ClusterState state, List<ServiceSpec> services, VolumeNodes nodes)
            throws StatusException {
        List<Storage> written = services.stream()
                .flatMap(spec -> storageToCheck(state, spec))
                .distinct()
                .toList();
        if (written.isEmpty()) {
            return List.of();
        }
        var query = VolumeQuery.newBuilder()
                .addAllNames(written.stream().map(Storage::source).distinct().toList())
                .setWriters(true)
                .build();
        var refusals = new TreeSet<String>();
        var warnings = new TreeSet<String>();
        VolumeNodes.QueryResults results = nodes.queryNodes(
                node -> written.stream().anyMatch(storage -> mayBeOn(state, storage, node)),
                query,
                VolumeLimits.DISCOVERY_TIMEOUT);
        if (written.stream().anyMatch(Storage::exclusive)) {
            results.failures()
                    .values()
                    .forEach(cause -> warnings.add(
                            "cannot check whether Compose still writes to the project's volumes: " + cause));
        }
        results.volumes().forEach((node, found) -> {
            for (Storage storage : written) {
                List<String> writers = found.getOrDefault(storage.source(), EngineVolumeMessage.getDefaultInstance())
                        .getContainersList();
                if (!writers.isEmpty() && mayBeOn(state, storage, node)) {
                    (storage.exclusive() ? refusals : warnings)
                            .add(describe(storage, VolumeReasons.name(state, node), writers));
                }
            }
        });
        if (!refusals.isEmpty()) {
            throw Refusals.refused(String.join("\n", refusals));
        }
        return List.copyOf(warnings);
    }

    private static String describe(Storage storage, String node, List<String> writers) {
        return (storage.source().equals(storage.volume()) ? "volume " : "directory ") + storage.source() + " on " + node
                + " is also written by container " + String.join(", ", writers)
                + ", and two writers can damage its data; run `docker stop " + String.join(" ", writers) + "` there"
                + (storage.exclusive()
                        ? ", or declare the volume `external` to share it"
                        : ", unless they are meant to share it");
    }

    private static boolean mayBeOn(ClusterState state, Storage storage, NodeId node) {
        return state.volumes()
                .get(storage.volume())
                .filter(known -> !known.nodes().isEmpty() && !known.isOn(node))
                .isEmpty();
    }

    /** A project is checked at every deploy, because Compose can start the same project again at any time. */
    private static Stream<Storage> storageToCheck(ClusterState state, ServiceSpec spec) {
        boolean project = spec.labels().containsKey(ProjectLifecycle.LABEL);
        List<String> deployed = Lookup.serviceByName(state, spec.name()).stream()
                .flatMap(live -> written(state.spec(live)))
                .map(Storage::volume)
                .toList();
        return written(spec)
                .filter(storage -> project || !deployed.contains(storage.volume()))
                .map(storage -> new Storage(
                        storage.volume(),
                        storage.source(),
                        storage.exclusive() && project && !deployed.contains(storage.volume())));
    }

    private static Stream<Storage> written(ServiceSpec spec) {
        var written = new ArrayList<Storage>();
        for (MountSpec mount : spec.container().mounts()) {
            if (mount instanceof MountSpec.Volume volume && !volume.readOnly()) {
                boolean own = volume.labels().containsKey(Namespace.LABEL) && volume.onNodeDisk();
                VolumeNames.of(spec, volume).forEach(name -> written.add(new Storage(name, name, own)));
            }
        }
        DataDirectory.of(spec).stream()
                .filter(directory -> !directory.readOnly())
                .forEach(directory -> written.add(new Storage(directory.volume(), directory.path(), false)));
        return written.stream();
    }
}
