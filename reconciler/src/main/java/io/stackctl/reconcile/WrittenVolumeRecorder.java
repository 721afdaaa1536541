package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.mount.HostFiles;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.AnonymousVolumeName;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;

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
                    }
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
        if (task.desired() == Desired.REMOVE
                && task.node().isPresent()
                && HostFiles.successorElsewhere(slotTasks.tasks(), task).isEmpty()) {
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
                        && draft.state().volumes().size() < Limits.VOLUMES) {
                    draft.put(change);
                }
            }
        }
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
}
