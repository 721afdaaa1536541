package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeAffinity;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeMount.Files;
import io.stackctl.volume.VolumeOperations;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Carries out the move from an unwritten copy of a project's files. Tasks start on the new copy only when those that could still write
 * the old one have ended, and return to the old one if they did write it.
 */
final class ProjectMoves implements Stage {
    @Override
    public void run(TickDraft draft) {
        for (Service service : draft.services()) {
            if (!service.removing() && hasProjectFiles(draft.spec(service))) {
                for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
                    Task next = slotTasks.newest();
                    if (next.alive()
                            && next.desired() == Desired.READY
                            && next.node().isPresent()) {
                        withdrawIfWritten(draft, service, slotTasks, next);
                    }
                }
                for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
                    followSharers(draft, service, slotTasks);
                }
            }
        }
    }

    private static boolean hasProjectFiles(ServiceSpec spec) {
        return !spec.mode().onEachNode()
                && Mounts.of(spec).stream()
                        .anyMatch(mount -> mount.place() == Mount.Place.PROJECT && mount.isOnNodeDisk());
    }

    private static void withdrawIfWritten(TickDraft draft, Service service, SlotTasks slotTasks, Task next) {
        ServiceSpec spec = draft.spec(next);
        NodeId node = next.node().orElseThrow();
        List<LocalVolume> written = volumes(draft, next)
                .filter(volume ->
                        !volume.hasDataOn(node) && volume.nodes().stream().anyMatch(volume::hasDataOn))
                .toList();
        if (written.isEmpty()) {
            return;
        }
        Optional<NodeId> former = slotTasks.tasks().reversed().stream()
                .filter(Task::hasRun)
                .findFirst()
                .flatMap(Task::node);
        List<Change> claims = former.filter(old ->
                        !VolumeMount.isOneOff(spec) && written.stream().anyMatch(volume -> volume.hasDataOn(old)))
                .map(old -> draft.volumes().records(draft.state(), spec, next.slot(), old))
                .orElse(List.of());
        if (!mustLeave(draft, draft.state().with(claims), next)) {
            return;
        }
        if (!claims.isEmpty()) {
            draft.put(claims);
        }
        if (slotTasks.occupants().stream().anyMatch(other -> other.alive() && !other.equals(next))) {
            draft.put(TaskShutdown.begin(draft, next, Desired.REMOVE));
        } else {
            Replacement.suspend(draft, service, slotTasks, next::equals);
        }
    }

    /** Stops the slot's task once another that shares its files is ready on their new node. It would otherwise wait for its turn, and they for it. */
    private static void followSharers(TickDraft draft, Service service, SlotTasks slotTasks) {
        if (!slotTasks.isOccupied() || VolumeMount.isOneOff(draft.spec(service))) {
            return;
        }
        Task old = slotTasks.occupants().getFirst();
        if (!old.alive() || old.node().isEmpty() || draft.isLost(old.node()) || !isLeaving(draft, old)) {
            return;
        }
        draft.keepAwake(service);
        // Another attempt of an outdated spec could get the same node, so such a task waits for its update instead.
        boolean awaitsUpdate = old.desired() == Desired.READY && OutdatedTasks.isOutdated(draft, service, old);
        if (!awaitsUpdate && sharersAhead(draft, old).findAny().isPresent()) {
            Task next = slotTasks.newest();
            Replacement.suspend(draft, service, slotTasks, old::equals);
            if (!next.equals(old)
                    && next.desired() == Desired.READY
                    && next.after().isEmpty()) {
                draft.put(next.following(old.id()));
            }
        }
    }

    /** The tasks of other slots that are ready on the new node of the task's shared files. */
    private static Stream<Task> sharersAhead(TickDraft draft, Task task) {
        return sharersElsewhere(draft, task)
                .filter(other -> other.occupiesSlot()
                        && other.phase().compareTo(Phase.READY) >= 0
                        && !mustLeave(draft, draft.state(), other));
    }

    /** Why the task must not start yet: it or another slot's task could still write the copy that they are leaving. */
    static Optional<WaitReason> waitReason(TickDraft draft, Task task) {
        if (!hasProjectFiles(draft.spec(task))) {
            return Optional.empty();
        }
        return sharersElsewhere(draft, task)
                .filter(other -> other.desired() != Desired.READY && !draft.isLost(other.node()))
                .filter(other -> shared(draft, other)
                        .anyMatch(volume -> !volume.hasDataOn(other.node().orElseThrow())))
                // A task without a node may be about to get a new copy.
                .filter(other ->
                        task.node().isEmpty() || !other.occupiesSlot() || mustLeave(draft, draft.state(), other))
                .findFirst()
                .or(() -> task.node().isPresent() && isLeaving(draft, task)
                        ? sharersAhead(draft, task).findFirst()
                        : Optional.empty())
                .map(other -> new WaitReason.Storage(
                        "volume "
                                + shared(draft, task).findFirst().orElseThrow().name(),
                        draft.spec(other).name()));
    }

    /** Makes a task that is to run on another node than {@code old} wait for it, unless the file lets the two overlap. */
    static Task afterPredecessor(TickDraft draft, Task task, NodeId node, Task old) {
        ServiceSpec spec = draft.spec(task);
        boolean mayLeaveWrites = task.desired() == Desired.READY
                && !old.node().equals(Optional.of(node))
                && spec.update().orderUnset()
                && spec.rollback().orderUnset()
                && Mounts.of(spec).stream()
                        .anyMatch(mount -> mount.place() == Mount.Place.PROJECT && mount.writesData());
        return mayLeaveWrites ? task.following(old.id()) : task;
    }

    private static boolean isLeaving(TickDraft draft, Task task) {
        NodeId node = task.node().orElseThrow();
        return shared(draft, task)
                        .anyMatch(volume -> !volume.hasDataOn(node)
                                && volume.nodes().stream().anyMatch(other -> !other.equals(node)))
                && mustLeave(draft, draft.state(), task);
    }

    /** Whether the service's volumes now rule out the task's node. */
    private static boolean mustLeave(TickDraft draft, ClusterState state, Task task) {
        ServiceSpec spec = state.services()
                .get(task.service())
                .flatMap(service -> state.specs().get(service.spec()))
                .orElseGet(() -> draft.spec(task));
        return draft.volumes().allowed(state, spec, task.slot()) instanceof VolumeAffinity.Nodes.Only(var nodes, var _)
                && !nodes.contains(task.node().orElseThrow());
    }

    /** The live tasks of other slots that have another copy of one of the task's shared volumes. */
    private static Stream<Task> sharersElsewhere(TickDraft draft, Task task) {
        return shared(draft, task)
                .flatMap(volume -> VolumeOperations.tasks(
                        draft.state(), volume.name(), node -> !task.node().equals(Optional.of(node))))
                .filter(other -> other.alive()
                        && !(other.service().equals(task.service())
                                && other.slot().equals(task.slot())));
    }

    private static Stream<LocalVolume> shared(TickDraft draft, Task task) {
        return volumes(draft, task, files -> files == Files.SHARED);
    }

    private static Stream<LocalVolume> volumes(TickDraft draft, Task task) {
        return volumes(draft, task, files -> files != Files.OWN);
    }

    private static Stream<LocalVolume> volumes(TickDraft draft, Task task, Predicate<Files> kind) {
        return VolumeMount.of(draft.spec(task), task.slot()).stream()
                .filter(mount -> mount.pinsToNode() && kind.test(mount.files()))
                .flatMap(mount -> draft.state().volumes().get(mount.name()).stream());
    }
}
