package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.SharedStorage;
import io.stackctl.volume.VolumeMount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Records the volumes of tasks that already have a node: after an upgrade, after a volume stops being disposable, and
 * when a node returns before its task has failed over. Runs before scheduling, so that no replacement is placed before
 * its volumes' locations are recorded.
 */
final class VolumeLocator implements Stage {
    @Override
    public void run(TickDraft draft) {
        if (draft.sweeps()) {
            dropLocationsOfSharedStorage(draft);
        }
        var services = new ArrayList<Service>();
        for (var service : draft.services()) {
            // Skip pre-deploy and `stackctl run` tasks: they are placed where their service's data is assumed to
            // be, so their node is no evidence of the data's location.
            if (!service.removing()
                    && VolumeMount.any(draft.spec(service))
                    && RunOnce.source(draft.spec(service)).isEmpty()) {
                services.add(service);
            }
        }
        services.sort(Comparator.comparing(service -> VolumeMount.isOneOff(draft.spec(service))));
        for (var service : services) {
            var tasksBySlot = draft.slotIndex(service).tasksBySlot();
            if (VolumeMount.isOneOff(draft.spec(service))) {
                tasksBySlot.reversed().forEach(slotTasks -> locateJob(draft, slotTasks));
            } else {
                tasksBySlot.forEach(slotTasks -> locate(draft, slotTasks));
            }
        }
    }

    /**
     * A task can be placed before its node reports the volume as shared storage. That location would count as a local
     * copy, and prevent a failover, as soon as the node or its engine is lost.
     */
    private static void dropLocationsOfSharedStorage(TickDraft draft) {
        var sharedStorage = new SharedStorage(draft.state());
        for (LocalVolume volume : draft.state().volumes()) {
            if (!sharedStorage.isShared(volume) || volume.nodes().isEmpty() || volume.hasTransferOrRestore()) {
                continue;
            }
            LocalVolume remaining = volume;
            for (NodeId node : volume.nodes()) {
                remaining = remaining.without(node);
            }
            draft.put(new Change.PutVolume(remaining));
        }
    }

    private static void locate(TickDraft draft, SlotTasks slotTasks) {
        var staying = slotTasks.occupants();
        if (staying.size() == 1 && runsOnReadyNode(draft, staying.getFirst())) {
            record(draft, staying.getFirst(), _ -> true);
        } else if (slotTasks.inUse()) {
            taskWithData(slotTasks).ifPresent(task -> record(draft, task, volume -> needsClaim(draft, volume, task)));
        }
    }

    /**
     * Earlier runs may have been placed on a node without the data, so a job records only volumes that have no known
     * location.
     */
    private static void locateJob(TickDraft draft, SlotTasks slotTasks) {
        taskWithData(slotTasks)
                .ifPresent(task -> record(draft, task, volume -> volume.copies().isEmpty()));
    }

    private static boolean runsOnReadyNode(TickDraft draft, Task task) {
        return task.phase() == Phase.RUNNING
                && task.node()
                        .flatMap(draft.state().nodes()::get)
                        .filter(node -> node.status().state() == Node.State.READY && node.keepsTasks())
                        .isPresent();
    }

    /** The oldest task that fills the slot, or else the last one that ran. A task that is only prepared shows the least. */
    private static Optional<Task> taskWithData(SlotTasks slotTasks) {
        List<Task> newestFirst = slotTasks.tasks().reversed();
        return Stream.of(
                        slotTasks.occupants().stream().filter(task -> task.desired() != Desired.READY),
                        newestFirst.stream().filter(Task::hasRun),
                        slotTasks.occupants().stream(),
                        newestFirst.stream()
                                .filter(task -> task.status().container().isPresent()))
                .flatMap(tasks -> tasks)
                .filter(task -> task.node().isPresent())
                .findFirst();
    }

    /**
     * Whether the volume is not yet recorded as holding the data of the task's replica. False if the copy on its node
     * is retired, because that copy was abandoned deliberately.
     */
    private static boolean needsClaim(TickDraft draft, LocalVolume volume, Task task) {
        var node = task.node().orElseThrow();
        return task.slot() instanceof Slot.Replica(int slot)
                && !volume.claims()
                        .contains(new LocalVolume.Claim(draft.spec(task).name(), slot))
                && (volume.isOn(node) || !volume.copies().containsKey(node));
    }

    /**
     * Records the task's volumes on its node. {@code filter} selects them, and receives each volume's record from
     * before the change.
     */
    private static void record(TickDraft draft, Task task, Predicate<LocalVolume> filter) {
        var state = draft.state();
        for (var change : draft.volumes()
                .records(
                        state,
                        withCurrentDataDirectories(draft, task),
                        task.slot(),
                        task.node().orElseThrow())) {
            if (change instanceof Change.PutVolume(var volume)
                    && filter.test(
                            state.volumes().get(volume.name()).orElseGet(() -> LocalVolume.named(volume.name())))) {
                draft.put(change);
            }
        }
    }

    /** An update may declare a directory that the task already binds as data. Its successor must stay with that data. */
    private static ServiceSpec withCurrentDataDirectories(TickDraft draft, Task task) {
        ServiceSpec spec = draft.spec(task);
        Service service = draft.state().services().get(task.service()).orElseThrow();
        if (task.version().equals(service.version())
                || DataDirectory.of(draft.spec(service)).isEmpty()) {
            return spec;
        }
        var labels = new TreeMap<>(draft.spec(service).container().labels());
        labels.putAll(spec.container().labels());
        return spec.withContainer(spec.container().withLabels(labels));
    }
}
