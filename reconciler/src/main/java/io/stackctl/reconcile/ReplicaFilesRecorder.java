package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.ReplicaFiles;
import io.stackctl.cluster.ReplicaFiles.Location;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.HostFiles;
import io.stackctl.release.Release;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.volume.VolumeMount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Remembers the host paths in which replicas have data, and the data that a node has reported only after its replica had left. */
final class ReplicaFilesRecorder implements Stage {
    private static final int MAX_LOCATIONS = 64;

    @Override
    public void run(TickDraft draft) {
        if (!Feature.OBSERVED_STORAGE.existsIn(draft.state().settings().format())) {
            return;
        }
        for (Service service : draft.services()) {
            if (!VolumeMount.isOneOff(draft.spec(service))) {
                draft.slotIndex(service)
                        .tasksBySlot()
                        .forEach(slotTasks -> record(draft, draft.spec(service), slotTasks));
            }
        }
        if (draft.sweeps() && !draft.state().replicaFiles().isEmpty()) {
            forgetGivenUp(draft);
        }
    }

    private static void record(TickDraft draft, ServiceSpec spec, SlotTasks slotTasks) {
        if (!(slotTasks.slot() instanceof Slot.Replica(int slot)) || !mayHaveFiles(draft, spec, slot, slotTasks)) {
            return;
        }
        var locations = new ArrayList<>(HostFiles.all(draft.state(), spec, slot, slotTasks.tasks()));
        var changes = new ArrayList<Change>();
        for (Task task : slotTasks.tasks()) {
            if (!task.alive() && !task.status().writtenStorage().isEmpty()) {
                Optional<Task> successor = HostFiles.successorElsewhere(slotTasks.tasks(), task);
                for (Location volume : unknownVolumes(draft, spec, task, successor)) {
                    locations.add(volume);
                    changes.add(new Change.PutVolume(
                            volumeAt(draft, volume).with(volume.node(), LocalVolume.Copy.RETIRED)));
                }
                // Such a report counts once. Otherwise it would bring back what a user has since deleted or given up.
                var remaining = new TreeMap<>(task.status().writtenStorage());
                if (remaining
                        .values()
                        .removeIf(storage -> successor.isPresent()
                                || SlotVolumeNames.isLeftBehind(storage)
                                || isRemovedAfterMove(draft, spec, task, storage))) {
                    changes.add(new Change.PutTask(task.reporting(task.status().withWrittenStorage(remaining))));
                }
            }
        }
        changes.addAll(store(draft, spec.name(), slot, locations));
        if (!changes.isEmpty()) {
            draft.put(changes);
        }
    }

    private static boolean mayHaveFiles(TickDraft draft, ServiceSpec spec, int slot, SlotTasks slotTasks) {
        for (Task task : slotTasks.tasks()) {
            if (!task.status().writtenStorage().isEmpty()) {
                return true;
            }
        }
        return !draft.state().replicaFiles().isEmpty()
                && !HostFiles.recorded(draft.state(), spec.name(), slot).isEmpty();
    }

    /** The volumes in which the task has left data that nobody knew of when the replica went on without it. */
    private static List<Location> unknownVolumes(
            TickDraft draft, ServiceSpec spec, Task task, Optional<Task> successor) {
        NodeId node = task.node().orElseThrow();
        boolean overtaken = successor
                .filter(next -> next.createdAt().isBefore(task.status().at()))
                .isPresent();
        return task.status().writtenStorage().entrySet().stream()
                .filter(written -> SlotVolumeNames.isLeftBehind(written.getValue())
                        || ((overtaken || isRemovedAfterMove(draft, spec, task, written.getValue()))
                                && VolumeMount.of(spec, task.slot()).stream()
                                        .anyMatch(mount -> mount.pinsToNode()
                                                && mount.name().equals(written.getValue()))))
                .map(written -> new Location(node, written.getValue(), written.getKey(), true))
                .filter(volume -> draft.state().nodes().contains(node)
                        && !volumeAt(draft, volume).copies().containsKey(node))
                .toList();
    }

    /** A stop or a scale-down removes the successor too, so only the volume's record shows that the replica has data elsewhere. */
    private static boolean isRemovedAfterMove(TickDraft draft, ServiceSpec spec, Task task, String volume) {
        return task.desired() == Desired.REMOVE
                && task.slot() instanceof Slot.Replica(int slot)
                && draft.state()
                        .volumes()
                        .get(volume)
                        .filter(known -> task.node().filter(known::isOn).isEmpty())
                        .flatMap(known -> known.claims().get(new LocalVolume.Claim(spec.name(), slot)))
                        .filter(node -> !task.node().equals(Optional.of(node)))
                        .isPresent();
    }

    private static LocalVolume volumeAt(TickDraft draft, Location location) {
        return draft.state().volumes().get(location.storage()).orElseGet(() -> LocalVolume.named(location.storage()));
    }

    /** The changes that give the replica's record these locations. At the limit, the oldest record makes room. */
    private static List<Change> store(TickDraft draft, String service, int slot, List<Location> wanted) {
        List<Location> locations =
                wanted.stream().distinct().limit(MAX_LOCATIONS).toList();
        List<Location> known = HostFiles.recorded(draft.state(), service, slot);
        if (locations.equals(known)) {
            return List.of();
        }
        if (locations.isEmpty()) {
            return List.of(new Change.RemoveReplicaFiles(ReplicaFiles.key(service, slot)));
        }
        var changes = new ArrayList<Change>();
        if (known.isEmpty() && draft.state().replicaFiles().size() >= Limits.VOLUMES) {
            Optional<ReplicaFiles> oldest = draft.state()
                    .replicaFiles()
                    .values()
                    .filter(files -> draft.volumes().service(files.service()).isEmpty())
                    .min(Comparator.comparing(ReplicaFiles::at));
            if (oldest.isEmpty()) {
                return List.of();
            }
            changes.add(new Change.RemoveReplicaFiles(oldest.get().key()));
        }
        changes.add(new Change.PutReplicaFiles(new ReplicaFiles(service, slot, locations, draft.now())));
        return List.copyOf(changes);
    }

    private static void forgetGivenUp(TickDraft draft) {
        for (ReplicaFiles files : draft.state().replicaFiles()) {
            Optional<Service> service = draft.volumes().service(files.service());
            if (service.map(found -> draft.reconciles(found.id())).orElse(true)) {
                List<Location> kept = files.locations().stream()
                        .filter(location -> !isGivenUp(draft, service, location))
                        .toList();
                List<Change> changes = store(draft, files.service(), files.slot(), kept);
                if (!changes.isEmpty()) {
                    draft.put(changes);
                }
            }
        }
    }

    /** A release that may still be rolled back gives up nothing. */
    private static boolean isGivenUp(TickDraft draft, Optional<Service> service, Location location) {
        Optional<Node> node = draft.state().nodes().get(location.node());
        if (node.isEmpty()) {
            return true;
        }
        if (!location.isHostPath()) {
            return volumeAt(draft, location).copies().get(location.node()) != LocalVolume.Copy.RETIRED;
        }
        if (service.isEmpty()
                || !(service.get().progress() instanceof Progress.Settled)
                || Release.of(draft.state(), service.get())
                        .filter(Release::undecided)
                        .isPresent()) {
            return false;
        }
        ServiceSpec spec = draft.spec(service.get());

        return !HostFiles.isMounted(spec, location)
                || (location.leftBehind() && !Constraints.match(spec.placement().constraints(), node.get()));
    }
}
