package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.AnonymousVolumeName;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Records the anonymous volumes in which nodes have found a plain service's data. From then on, they are tracked like
 * those of a project. Like {@link AnonymousVolumeRecorder}, it amends the labels of stored specs in place.
 */
final class WrittenVolumeRecorder implements Stage {
    @Override
    public void run(TickDraft draft) {
        for (Service service : draft.services()) {
            if (AnonymousVolumes.keepsWrittenData(draft.spec(service))) {
                for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
                    for (Task task : slotTasks.tasks()) {
                        if (!task.status().writtenStorage().isEmpty()) {
                            recordData(draft, service, slotTasks, task);
                        }
                        if (!task.status().anonymousVolumes().isEmpty()) {
                            recordRenewedVolumes(draft, service, slotTasks, task);
                        }
                    }
                    cancelOverlap(draft, service, slotTasks);
                }
            }
        }
    }

    private static void recordData(TickDraft draft, Service service, SlotTasks slotTasks, Task task) {
        List<String> found = task.status().writtenStorage().entrySet().stream()
                .filter(entry -> AnonymousVolumeName.parse(service.name(), entry.getValue())
                        .isPresent())
                .map(entry -> entry.getKey())
                .toList();
        if (found.isEmpty()) {
            return;
        }
        if (!AnonymousVolumes.imagePaths(draft.spec(task)).containsAll(found)) {
            addPaths(draft, service, AnonymousVolumes.generationInNames(draft.spec(task)), found);
        }
        // VolumeLocator records only the slots that are in use, but the first report may be that of a task's removal.
        if (task.desired() == Desired.REMOVE && task.node().isPresent() && isLastToRun(slotTasks, task)) {
            for (Change change : draft.volumes()
                    .records(
                            draft.state(),
                            draft.spec(task),
                            task.slot(),
                            task.node().get())) {
                if (change instanceof Change.PutVolume(var volume)
                        && task.status().writtenStorage().containsValue(volume.name())
                        && draft.state()
                                .volumes()
                                .get(volume.name())
                                .map(known -> known.copies().isEmpty())
                                .orElse(true)
                        && hasRoomForRecord(draft)) {
                    draft.put(change);
                }
            }
        }
    }

    private static boolean isLastToRun(SlotTasks slotTasks, Task task) {
        return slotTasks.tasks().stream()
                .noneMatch(other -> other.creationOrder().compareTo(task.creationOrder()) > 0
                        && other.status().runningSince().isPresent());
    }

    /** Amends every spec of the generation, so that a rollback finds the same volumes and no drift appears. */
    private static void addPaths(TickDraft draft, Service service, int generation, List<String> found) {
        var changes = new ArrayList<Change>();
        draft.state().specs().forEach((key, spec) -> {
            if (key.service().equals(service.id())
                    && AnonymousVolumes.isPlain(spec)
                    && AnonymousVolumes.generationInNames(spec) == generation) {
                var paths = new ArrayList<>(AnonymousVolumes.imagePaths(spec));
                paths.addAll(found);
                ServiceSpec amended = AnonymousVolumes.withData(spec, generation, paths);
                if (!amended.equals(spec)) {
                    changes.add(new Change.PutSpec(key, amended));
                }
            }
        });
        if (!changes.isEmpty()) {
            draft.put(changes);
        }
    }

    /** A volume that lasts for one release needs a record only while its replica has no task to show where it is. */
    private static void recordRenewedVolumes(TickDraft draft, Service service, SlotTasks slotTasks, Task task) {
        if (!(task.slot() instanceof Slot.Replica(int number)) || task.node().isEmpty()) {
            return;
        }
        NodeId node = task.node().get();
        var names = SlotVolumeNames.ofReplica(service.name(), number);
        if (task.occupiesSlot() && task.phase() == Phase.RUNNING) {
            if (task.status().anonymousVolumes().values().stream().anyMatch(names::hasRenewed)) {
                draft.state()
                        .volumes()
                        .values()
                        .filter(volume -> names.hasRenewed(volume.name()) && !volume.hasTransferOrRestore())
                        .toList()
                        .forEach(volume -> draft.put(new Change.RemoveVolume(volume.name())));
            }
        } else if (task.desired() == Desired.REMOVE && isLastToRun(slotTasks, task)) {
            for (String name : new TreeSet<>(task.status().writtenStorage().values())) {
                if (names.hasRenewed(name) && !draft.state().volumes().contains(name) && hasRoomForRecord(draft)) {
                    draft.put(new Change.PutVolume(LocalVolume.named(name).with(node, LocalVolume.Copy.CURRENT)));
                }
            }
        }
    }

    private static boolean hasRoomForRecord(TickDraft draft) {
        return draft.state().volumes().size() < Limits.VOLUMES;
    }

    /**
     * Removes a start-first replacement that was created just before the old task's data was reported. It could not have
     * that data, so the next replacement waits for the old task to stop.
     */
    private static void cancelOverlap(TickDraft draft, Service service, SlotTasks slotTasks) {
        List<Task> tasks = slotTasks.occupants();
        if (tasks.size() != 2) {
            return;
        }
        Task next = tasks.getLast();
        if (tasks.getFirst().alive()
                && next.alive()
                && next.after().isEmpty()
                && next.phase().compareTo(Phase.RUNNING) < 0
                && SlotHomes.hasAnonymousData(draft.spec(service), draft.spec(tasks.getFirst()), tasks.getFirst())) {
            draft.put(TaskShutdown.begin(draft, next, Desired.REMOVE));
        }
    }
}
