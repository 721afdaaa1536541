package io.stackctl.backup;

import io.stackctl.cluster.ClusterState;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the host directory that a restore replaces. Tags can be forged, so only a spec can name it. */
public final class HostDestination {
    private HostDestination() {}

    /** Empty for an ordinary volume. */
    public static Optional<String> of(
            ClusterState state, BackupSources sources, PlannedRestore planned, BackupSnapshot snapshot)
            throws RestoreRefusal {
        Optional<String> path = sources.hostPath(planned.volume());
        Optional<String> saved = snapshot.hostPath(planned.restore().directory());
        if (path.isPresent()) {
            // A label can give any directory this name, and with it the data of a path that its stack may not bind.
            if (!saved.equals(path.map(BackupSnapshot::tagValue))) {
                throw new RestoreRefusal("backup " + snapshot.backupId() + " of " + planned.volume()
                        + " was not taken from host directory " + path.get() + "; select another with --id");
            }
            requireNoOtherUser(state, planned, path.get());
        } else if (saved.isPresent()) {
            throw new RestoreRefusal("the backup has host directory " + saved.get()
                    + ", which no service binds with x-backup; deploy that service first, with 0 replicas");
        }
        return path;
    }

    /**
     * Splits restores into rounds, with each host directory after those that contain it. A directory is staged beside
     * itself, so swapping an outer one would take the staged data away.
     */
    public static List<List<PlannedRestore>> outermostFirst(BackupSources sources, List<PlannedRestore> restores) {
        var rounds = new TreeMap<Long, List<PlannedRestore>>();
        for (PlannedRestore planned : restores) {
            String path = sources.hostPath(planned.volume()).orElse("");
            long depth = restores.stream()
                    .filter(other -> !path.isEmpty() && other.node().equals(planned.node()))
                    .flatMap(other -> sources.hostPath(other.volume()).stream())
                    .filter(outer -> path.startsWith(outer + "/"))
                    .count();
            rounds.computeIfAbsent(depth, _ -> new ArrayList<>()).add(planned);
        }
        return List.copyOf(rounds.values());
    }

    /** The restore stops only the tasks that declare the directory as their data. */
    private static void requireNoOtherUser(ClusterState state, PlannedRestore planned, String path)
            throws RestoreRefusal {
        List<ServiceSpec> running = state.tasks()
                .values()
                .filter(task -> task.alive() && task.node().equals(Optional.of(planned.node())))
                .flatMap(task -> state.specs().get(task.spec()).stream())
                .toList();
        for (ServiceSpec spec : running) {
            boolean binds = spec.container().mounts().stream()
                    .anyMatch(mount ->
                            mount instanceof MountSpec.Bind bind && (bind.source() + "/").startsWith(path + "/"));
            if (binds
                    && DataDirectory.of(spec).stream()
                            .noneMatch(directory -> directory.volume().equals(planned.volume()))) {
                throw new RestoreRefusal(
                        "service " + spec.name() + " also binds host directory " + path + "; stop it first");
            }
        }
    }
}
