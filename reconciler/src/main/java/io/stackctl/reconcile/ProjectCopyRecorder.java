package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.storage.TasksBySpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Remembers which copies of a project's files no task has written. The record outlives the tasks whose reports it follows. */
final class ProjectCopyRecorder implements Stage {
    /** One task's view of a volume. */
    private record Witness(Task task, Mount mount) {
        boolean seesOriginal() {
            return mount.place() == Mount.Place.PROJECT && mount.isOriginalFor(task);
        }
    }

    @Override
    public void run(TickDraft draft) {
        if (!Feature.OBSERVED_STORAGE.existsIn(draft.state().settings().format())
                || draft.state().volumes().isEmpty()) {
            return;
        }
        for (Service service : draft.services()) {
            for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
                for (Task task : slotTasks.tasks()) {
                    witnesses(draft, task).forEach(witness -> record(draft, slotTasks, witness));
                }
            }
        }
    }

    private static Stream<Witness> witnesses(TickDraft draft, Task task) {
        return task.hasRun() && task.node().isPresent()
                ? Mounts.of(draft.spec(task)).stream()
                        .filter(mount -> mount.place() == Mount.Place.PROJECT || mount.place() == Mount.Place.VOLUME)
                        .map(mount -> new Witness(task, mount))
                : Stream.empty();
    }

    private static void record(TickDraft draft, SlotTasks slotTasks, Witness witness) {
        LocalVolume volume =
                draft.state().volumes().get(witness.mount().source()).orElse(null);
        NodeId node = witness.task().node().orElseThrow();
        if (volume == null) {
            return;
        }
        LocalVolume changed = volume;
        boolean disagrees = volume.unwritten().contains(node)
                ? !witness.seesOriginal()
                : witness.seesOriginal() && witness.task().alive();
        if (volume.isOn(node) && disagrees) {
            changed = volume.withUnwritten(node, isUnwritten(draft, volume, node));
        } else if (!volume.copies().containsKey(node) && cameInTime(draft, slotTasks, witness, volume)) {
            changed = volume.with(node, LocalVolume.Copy.CURRENT);
        }
        if (!changed.equals(volume)) {
            draft.put(new Change.PutVolume(changed));
        }
    }

    /** Only a running task shows the present files. One that has ended can only confirm them. */
    private static boolean isUnwritten(TickDraft draft, LocalVolume volume, NodeId node) {
        List<Witness> all = TasksBySpec.matching(
                        draft.state(),
                        spec -> Mounts.of(spec).stream()
                                .anyMatch(mount -> mount.source().equals(volume.name())))
                .filter(task -> task.node().equals(Optional.of(node)))
                .sorted(Comparator.comparing((Task task) -> task.status().at()))
                .flatMap(task -> witnesses(draft, task))
                .filter(witness -> witness.mount().source().equals(volume.name()))
                .toList();
        if (all.stream().anyMatch(witness -> witness.mount().hasDataOf(witness.task()))) {
            return false;
        }
        List<Witness> running =
                all.stream().filter(witness -> witness.task().alive()).toList();
        boolean wasUnwritten = volume.unwritten().contains(node);
        return running.isEmpty()
                ? wasUnwritten && all.getLast().seesOriginal()
                : running.stream().allMatch(Witness::seesOriginal)
                        && (wasUnwritten || !draft.isLost(Optional.of(node)));
    }

    /** Whether the task has written a copy that its replica was about to leave. {@link ReplicaFilesRecorder} handles a later report. */
    private static boolean cameInTime(TickDraft draft, SlotTasks slotTasks, Witness witness, LocalVolume volume) {
        Task task = witness.task();
        return witness.mount().hasDataOf(task)
                && witness.mount().isOnNodeDisk()
                && task.node().filter(draft.state().nodes()::contains).isPresent()
                && task.slot() instanceof Slot.Replica(int slot)
                && volume.claims()
                        .get(new LocalVolume.Claim(draft.spec(task).name(), slot))
                        .filter(claimed -> volume.unwritten().contains(claimed))
                        .isPresent()
                && slotTasks.tasks().stream()
                        .filter(other -> other.creationOrder().compareTo(task.creationOrder()) > 0)
                        .noneMatch(other -> other.hasRun()
                                || (other.alive()
                                        && other.desired() == Desired.RUNNING
                                        && other.node().isPresent()));
    }
}
