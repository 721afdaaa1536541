package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ReplicaFiles.Location;
import io.stackctl.cluster.Service;
import io.stackctl.mount.HostData;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Finds the host paths with a replica's data that a change would no longer mount where the service expects them. */
final class HostDataHazards {
    private HostDataHazards() {}

    static List<Hazard> of(PlanDraft draft) {
        var hazards = new ArrayList<Hazard>();
        for (PlannedService service : draft.planned) {
            service.before()
                    .filter(_ -> !AnonymousVolumes.isDisposable(service.spec()))
                    .ifPresent(live -> {
                        for (Mount mount : mountsWithData(draft.state(), live)) {
                            if (!isKept(mount, service.spec())) {
                                hazards.add(new Hazard(
                                        Hazard.Kind.DETACH,
                                        mount.source(),
                                        live.name() + " would no longer find its data at " + mount.target()
                                                + "; it is in " + mount.source() + " on its node",
                                        List.of("To keep the data, leave the mount at " + mount.target()
                                                + " as it was")));
                            }
                        }
                    });
        }
        return hazards;
    }

    private static List<Mount> mountsWithData(ClusterState state, Service live) {
        ServiceSpec spec = state.spec(live);
        List<Mount> candidates = Mounts.of(spec).stream()
                .filter(mount -> mount.isHostData() && !HostData.isDataDirectory(spec, mount))
                .toList();
        if (candidates.isEmpty()) {
            return List.of();
        }
        var paths = new TreeSet<String>();
        state.tasks()
                .of(live.id())
                .forEach(task -> paths.addAll(task.status().writtenStorage().values()));
        state.replicaFiles()
                .values()
                .filter(files -> files.service().equals(live.name()))
                .flatMap(files -> files.locations().stream())
                .map(Location::storage)
                .forEach(paths::add);
        return candidates.stream()
                .filter(mount -> paths.contains(mount.source()))
                .toList();
    }

    /** Whether the path shows the same files, through a mount at that path or above it. A volume may bind them too. */
    private static boolean isKept(Mount data, ServiceSpec wanted) {
        return wanted.container().mounts().stream().anyMatch(mount -> {
            String target = MountContent.normalize(mount.target());
            return (data.target() + "/").startsWith(target + "/")
                    && Colocation.hostPath(mount)
                            .map(source -> MountContent.normalize(source)
                                    + data.target().substring(target.length()))
                            .equals(Optional.of(data.source()));
        });
    }
}
