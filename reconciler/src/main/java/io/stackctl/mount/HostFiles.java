package io.stackctl.mount;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ReplicaFiles;
import io.stackctl.cluster.ReplicaFiles.Location;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the nodes on which a replica has data in host paths, from its record and from what its tasks have reported since. */
public final class HostFiles {
    private HostFiles() {}

    /** The files that a task of the spec must find again. {@code tasks} are those of the slot, oldest first. */
    public static List<Location> inUse(ClusterState state, ServiceSpec spec, Slot slot, List<Task> tasks) {
        return slot instanceof Slot.Replica(int number) ? mounted(spec, all(state, spec, number, tasks)) : List.of();
    }

    /** Those of the locations that the spec mounts as data, and that their replica has not left. */
    public static List<Location> mounted(ServiceSpec spec, List<Location> locations) {
        return locations.stream()
                .filter(location -> !location.leftBehind() && isMounted(spec, location))
                .toList();
    }

    /** Also true if the spec mounts a directory above the location. */
    public static boolean isMounted(ServiceSpec spec, Location location) {
        return Mounts.of(spec).stream()
                .anyMatch(mount -> mount.isHostData() && (location.storage() + "/").startsWith(mount.source() + "/"));
    }

    /** The recorded locations, brought up to date with the host paths that the tasks report. */
    public static List<Location> all(ClusterState state, ServiceSpec spec, int slot, List<Task> tasks) {
        var locations = new ArrayList<>(recorded(state, spec.name(), slot));
        for (Task task : tasks) {
            if (!task.status().writtenStorage().isEmpty()
                    && task.node().filter(state.nodes()::contains).isPresent()
                    && !isStillLeaving(tasks, task)) {
                addReported(spec, tasks, task, locations);
            }
        }
        if (!locations.isEmpty()) {
            running(tasks)
                    .ifPresent(task -> locations.replaceAll(location -> isMounted(state.spec(task.spec()), location)
                            ? location.withLeftBehind(!task.node().equals(Optional.of(location.node())))
                            : location));
        }
        return List.copyOf(locations);
    }

    public static List<Location> recorded(ClusterState state, String service, int slot) {
        return state.replicaFiles()
                .get(ReplicaFiles.key(service, slot))
                .map(ReplicaFiles::locations)
                .orElse(List.of());
    }

    private static void addReported(ServiceSpec spec, List<Task> tasks, Task task, List<Location> locations) {
        NodeId node = task.node().orElseThrow();
        for (Mount mount : Mounts.of(spec)) {
            if (mount.isHostData()
                    && task.status().writtenStorage().containsValue(mount.source())
                    && !isDataDirectory(spec, mount)
                    && locations.stream()
                            .noneMatch(known ->
                                    known.node().equals(node) && known.storage().equals(mount.source()))) {
                locations.add(new Location(
                        node,
                        mount.source(),
                        mount.target(),
                        successorElsewhere(tasks, task).isPresent()));
            }
        }
    }

    /** What a task leaves behind is known only when it has ended. */
    private static boolean isStillLeaving(List<Task> tasks, Task task) {
        return task.alive() && successorElsewhere(tasks, task).isPresent();
    }

    /** A declared directory has a volume record. */
    public static boolean isDataDirectory(ServiceSpec spec, Mount mount) {
        return DataDirectory.of(spec).stream()
                .anyMatch(directory -> (mount.source() + "/").startsWith(directory.path() + "/"));
    }

    /** The task that shows where the replica runs now. */
    private static Optional<Task> running(List<Task> tasks) {
        return tasks.reversed().stream()
                .filter(task -> task.occupiesSlot() && task.alive() && task.hasRun())
                .findFirst();
    }

    /** The task with which the replica has continued on another node than that of {@code task}, if it has. */
    public static Optional<Task> successorElsewhere(List<Task> tasks, Task task) {
        return running(tasks)
                .or(() -> tasks.reversed().stream().filter(Task::hasRun).findFirst())
                .filter(last -> !last.node().equals(task.node()));
    }
}
