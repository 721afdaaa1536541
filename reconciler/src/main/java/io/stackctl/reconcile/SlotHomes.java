package io.stackctl.reconcile;

import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.ReplicaFiles;
import io.stackctl.cluster.ReplicaFiles.Location;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.mount.HostFiles;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeScheduler;
import io.stackctl.volume.VolumeScheduler.Home;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the node on which a replica has left files that tie no volume record to it. Valid for one tick. */
final class SlotHomes {
    private final TickDraft draft;
    private @Nullable List<LocalVolume> renewedVolumes;

    SlotHomes(TickDraft draft) {
        this.draft = draft;
    }

    /** The only node on which the task finds its data; empty if there is none, or no data. */
    Optional<NodeId> requiredNode(Service service, SlotTasks slotTasks, Task task) {
        ServiceSpec spec = draft.spec(task);
        Optional<NodeId> ofVolumes = draft.volumes().onlyNode(draft.state(), spec, task.slot());
        return ofVolumes.isPresent()
                ? ofVolumes
                : of(draft.spec(service), slotTasks, task)
                        .filter(home -> home.reasonToStay().isPresent())
                        .map(Home::node);
    }

    /** Empty if the task may as well run on any node. {@code spec} is the current spec of its service. */
    Optional<Home> of(ServiceSpec spec, SlotTasks slotTasks, Task task) {
        if (!(task.slot() instanceof Slot.Replica(int slot))) {
            return Optional.empty();
        }
        return hostData(spec, slot, slotTasks)
                .or(() -> anonymousVolumes(spec, slot, slotTasks, task))
                .or(() -> unobservedData(spec, slotTasks));
    }

    private Optional<Home> unobservedData(ServiceSpec spec, SlotTasks slotTasks) {
        return slotTasks.tasks().reversed().stream()
                .filter(Task::hasRun)
                .findFirst()
                .filter(last -> Mounts.hasUnobservedData(spec, draft.spec(last), last))
                .flatMap(Task::node)
                .map(node -> new Home(node, Optional.empty()));
    }

    private Optional<Home> hostData(ServiceSpec spec, int slot, SlotTasks slotTasks) {
        if (spec.container().mounts().isEmpty() || Mounts.of(spec).stream().noneMatch(Mount::isHostData)) {
            return Optional.empty();
        }
        List<Location> own = VolumeMount.isOneOff(spec)
                ? List.of()
                : HostFiles.inUse(draft.state(), spec, slotTasks.slot(), slotTasks.tasks());
        return VolumeScheduler.holding(draft.state(), spec, own.isEmpty() ? inherited(spec, slot) : own)
                .map(files -> new Home(
                        files.node(),
                        draft.state()
                                .nodes()
                                .get(files.node())
                                .filter(_ -> draft.state().settings().waitsForVolumes())
                                .map(node -> waitFor(spec, files.storage(), node))));
    }

    /** A one-off command uses the files of its service's first replica, and a renamed service those of its former name. */
    private List<Location> inherited(ServiceSpec spec, int slot) {
        Optional<String> source = RunOnce.source(spec);
        if (source.isPresent()) {
            return HostFiles.mounted(spec, HostFiles.recorded(draft.state(), source.get(), 1));
        }
        Optional<String> prefix = Namespace.of(spec).map(stack -> stack + "_");
        return prefix.stream()
                .flatMap(start -> draft.state()
                        .replicaFiles()
                        .values()
                        .filter(files -> files.service().startsWith(start)))
                .filter(files -> files.slot() == slot && !draft.volumes().isRetained(files.service()))
                .sorted(Comparator.comparing(ReplicaFiles::at).reversed())
                .flatMap(files -> HostFiles.mounted(spec, files.locations()).stream())
                .toList();
    }

    private Optional<Home> anonymousVolumes(ServiceSpec spec, int slot, SlotTasks slotTasks, Task task) {
        if (!AnonymousVolumes.keepsWrittenData(spec)) {
            return Optional.empty();
        }
        List<Task> earlier = slotTasks.tasks().reversed().stream()
                .filter(other -> !other.equals(task) && other.node().isPresent())
                .toList();
        if (earlier.isEmpty()) {
            return nodeOfRenewedVolume(spec, slot).map(node -> new Home(node, Optional.empty()));
        }
        Task last = earlier.stream().filter(Task::hasRun).findFirst().orElse(earlier.getFirst());
        Optional<Advice> reason = formerVolume(spec, last);
        // The node may not have reported a recent write yet, so even a volume that seems empty counts here.
        boolean preferred = Mounts.of(spec, last).stream()
                        .anyMatch(
                                mount -> mount.place() == Mount.Place.ANONYMOUS || mount.place() == Mount.Place.SCRATCH)
                && !last.moving()
                && earlier.getFirst().phase() != Phase.REJECTED;
        return reason.isPresent() || preferred
                ? Optional.of(new Home(last.node().orElseThrow(), reason))
                : Optional.empty();
    }

    /** Version 2.0.0 recorded such a volume when it stopped the replica. */
    private Optional<NodeId> nodeOfRenewedVolume(ServiceSpec spec, int slot) {
        if (renewedVolumes == null) {
            renewedVolumes = draft.state()
                    .volumes()
                    .values()
                    .filter(volume -> SlotVolumeNames.isRenewed(volume.name()))
                    .toList();
        }
        var names = SlotVolumeNames.ofReplica(spec.name(), slot);
        return renewedVolumes.stream()
                .filter(volume -> names.hasRenewed(volume.name()))
                .flatMap(volume -> volume.nodes().stream())
                .findFirst();
    }

    /** A volume of a task that 2.0.0 started gets its lasting name, and its record, only when the task ends. */
    private Optional<Advice> formerVolume(ServiceSpec spec, Task last) {
        Optional<Node> node = last.node().flatMap(draft.state().nodes()::get);
        if (!draft.state().settings().waitsForVolumes()
                || node.isEmpty()
                || !AnonymousVolumes.takesOver(spec, draft.spec(last))) {
            return Optional.empty();
        }
        return Mounts.of(spec, last).stream()
                .filter(mount -> mount.place() == Mount.Place.ANONYMOUS && mount.hasDataOf(last))
                .filter(mount ->
                        SlotVolumeNames.isFormer(last.status().writtenStorage().getOrDefault(mount.target(), "")))
                .findFirst()
                .map(mount -> Advice.of(
                        "its data is in the anonymous volume at " + mount.target() + " on "
                                + node.get().description().hostname()
                                + ", which can be moved once the service has been stopped",
                        VolumeRemedies.markDisposable(spec)));
    }

    private static Advice waitFor(ServiceSpec spec, String storage, Node node) {
        String place = "its data is in " + storage + " on " + node.description().hostname();
        if (node.status().isAliveWithoutSession()) {
            return Advice.of(
                    place + ", which receives no updates: " + node.status().message());
        }
        String lastResort =
                "add :ro to the mount if the service only reads it, or " + VolumeRemedies.markDisposable(spec);
        if (node.status().state() != Node.State.READY) {
            return Advice.of(
                    place + ", which is down",
                    "bring the node back, or restore the files on another node and constrain the service to that node; otherwise "
                            + lastResort);
        }
        String obstacle = switch (node.availability()) {
            case DRAIN -> "is drained";
            case PAUSE -> "is paused";
            case ACTIVE -> "cannot take the task now";
        };
        return Advice.of(
                place + ", which " + obstacle,
                "copy it to another node and constrain the service to that node; otherwise " + lastResort);
    }
}
