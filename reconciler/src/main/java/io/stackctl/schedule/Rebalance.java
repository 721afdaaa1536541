package io.stackctl.schedule;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.ReplicaFiles;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.HostFiles;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.Colocation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds tasks that would be placed better if they were started now, for example after nodes have recovered. A better
 * node has fewer tasks of the service, or the same number and fewer tasks overall.
 */
public final class Rebalance {
    private final NodeLoads loads;
    private final Instant now;
    private final List<Move> moves = new ArrayList<>();

    /** {@code from} is the task's current node, and {@code to} is where the scheduler would place it. */
    public record Move(Task task, NodeId from, NodeId to) {}

    private Rebalance(NodeLoads loads, Instant now) {
        this.loads = loads;
        this.now = now;
    }

    /** Plans the moves for those services whose tasks can move. Each move takes the earlier moves into account. */
    public static List<Move> of(ClusterState state, List<Service> services, Instant now) {
        var rebalance = new Rebalance(NodeLoads.of(state, now), now);
        for (var service : services) {
            if (staysBecause(state, service).isEmpty()) {
                state.tasks()
                        .of(service.id())
                        .values()
                        .filter(task -> task.occupiesSlot()
                                && task.phase() == Phase.RUNNING
                                && task.node().isPresent())
                        .sorted(Comparator.comparing(Task::slot).reversed())
                        .forEach(rebalance::consider);
            }
        }
        return List.copyOf(rebalance.moves);
    }

    /** The reason that the service's tasks are not moved, or empty if they can be. */
    public static Optional<String> staysBecause(ClusterState state, Service service) {
        var spec = state.spec(service);
        if (!(spec.mode() instanceof Mode.Replicated) || spec.schedule().isPresent()) {
            return Optional.of("only replicated services without a schedule are rebalanced");
        }
        if (spec.restart().condition() == Restart.Condition.NONE) {
            return Optional.of("its tasks run only once");
        }
        if (service.progress() instanceof Progress.Rolling || service.progress() instanceof Progress.Paused) {
            return Optional.of("it is being updated");
        }
        return localVolume(state, spec)
                .map(name -> "its volume " + name + " is local to the node and would not move")
                .or(() -> writtenDirectory(state, service)
                        .map(path -> "its directory " + path + " is local to the node and would not move"))
                .or(() -> Optional.of("it shares its node with " + String.join(", ", Colocation.peers(spec)))
                        .filter(_ -> Colocation.hasPeers(spec)));
    }

    private static Optional<String> writtenDirectory(ClusterState state, Service service) {
        return SlotTasks.all(state.tasks().of(service.id())).stream()
                .filter(SlotTasks::isOccupied)
                .flatMap(slotTasks ->
                        HostFiles.inUse(state, state.spec(service), slotTasks.slot(), slotTasks.tasks()).stream())
                .map(ReplicaFiles.Location::storage)
                .findFirst();
    }

    /** Tasks move one by one, so those that share a copy stay. */
    private static boolean isMovable(ClusterState state, ServiceSpec spec, Mount mount) {
        boolean spreads = ArchiveConfigs.projectVolumes(spec.container()).stream()
                .anyMatch(volume -> volume.name().equals(Optional.of(mount.source())) && volume.spreads());
        return mount.place() == Mount.Place.PROJECT
                && state.volumes()
                        .get(mount.source())
                        .filter(volume -> volume.isUnwritten()
                                && (spreads || volume.claims().size() <= 1))
                        .isPresent();
    }

    private static Optional<String> localVolume(ClusterState state, ServiceSpec spec) {
        return Mounts.of(spec).stream()
                .filter(mount -> mount.isOnNodeDisk() && !isMovable(state, spec, mount))
                .map(Mount::source)
                .findFirst()
                .or(() -> DataDirectory.of(spec).stream()
                        .map(DataDirectory::volume)
                        .findFirst());
    }

    private void consider(Task task) {
        if (!(task.slot() instanceof Slot.Replica)) {
            return;
        }
        var from = task.node().orElseThrow();
        int sourceServiceTasks = loads.tasks(task.service(), from);
        int sourceTotalTasks = totalTasks(from);
        loads.remove(task);
        var group = Group.of(task.spec(), loads.demand(task.spec()), List.of(task));
        var target = Optional.ofNullable(
                Scheduler.place(loads, List.of(group)).nodes().get(task.key()));
        if (target.isEmpty()) {
            loads.add(task);
            return;
        }
        var to = target.get();
        // The loads already include the task on its new node.
        int serviceGap = sourceServiceTasks - (loads.tasks(task.service(), to) - 1);
        int totalGap = sourceTotalTasks - (totalTasks(to) - 1);
        if (!to.equals(from) && (serviceGap >= 2 || (serviceGap == 1 && totalGap >= 2))) {
            moves.add(new Move(task, from, to));
        } else {
            loads.remove(task.on(to, now));
            loads.add(task);
        }
    }

    private int totalTasks(NodeId node) {
        return loads.node(node).map(NodeLoad::tasks).orElse(0);
    }
}
