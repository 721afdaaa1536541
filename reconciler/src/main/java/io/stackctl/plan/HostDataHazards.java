package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ReplicaFiles.Location;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.HostFiles;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import io.stackctl.volume.VolumeAffinity;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the host paths with a replica's data that the replica would no longer find after a change. */
public final class HostDataHazards {
    private HostDataHazards() {}

    static List<Hazard> of(PlanDraft draft) {
        var hazards = new ArrayList<Hazard>();
        for (PlannedService service : draft.planned) {
            service.before()
                    .ifPresent(live -> mountsWithData(draft.state(), live).stream()
                            .flatMap(mount -> hazard(draft.state(), live, mount, service.spec()).stream())
                            .forEach(hazards::add));
        }
        for (Service pruned : DataLosses.prunedServices(draft)) {
            for (Mount mount : mountsWithData(draft.state(), pruned)) {
                DetachHazards.renamedTo(draft, draft.state().spec(pruned), mount.target())
                        .flatMap(heir -> hazard(draft.state(), pruned, mount, heir))
                        .ifPresent(hazards::add);
            }
        }
        return hazards;
    }

    /** A replica follows its volumes, and its host paths stay on the node {@code from}. */
    public static List<Hazard> ofMove(ClusterState state, List<String> volumes, NodeId from) {
        var scheduler = new VolumeScheduler(state);
        return volumes.stream()
                .flatMap(name -> state.volumes().get(name).stream())
                .flatMap(volume -> volume.claimsOn(from).stream())
                .flatMap(claim -> scheduler.service(claim.service()).stream()
                        .flatMap(service -> filesOn(state, service, claim.slot(), from)
                                .map(files -> new Hazard(
                                        Hazard.Kind.DETACH,
                                        files.storage(),
                                        service.name() + " would move without its data in " + files.storage() + " on "
                                                + VolumeReasons.name(state, from)
                                                + ", which you must copy yourself",
                                        List.of("To save the files first, run:  "
                                                + DiscardedVolumes.copyCommand(
                                                        service.name() + "." + claim.slot(), files.target()))))))
                .distinct()
                .toList();
    }

    private static Stream<Location> filesOn(ClusterState state, Service service, int replica, NodeId node) {
        var slot = new Slot.Replica(replica);
        List<Task> tasks = SlotTasks.all(state.tasks().of(service.id())).stream()
                .filter(slotTasks -> slotTasks.slot().equals(slot))
                .flatMap(slotTasks -> slotTasks.tasks().stream())
                .toList();
        return HostFiles.inUse(state, state.spec(service), slot, tasks).stream()
                .filter(files -> files.node().equals(node));
    }

    private static Optional<Hazard> hazard(ClusterState state, Service live, Mount mount, ServiceSpec wanted) {
        if (AnonymousVolumes.isDisposable(wanted)) {
            return Optional.empty();
        }
        Optional<String> remedy = isKept(mount, wanted)
                ? moveOfDistantVolume(state, live, mount, wanted)
                : Optional.of("leave the mount at " + mount.target() + " as it was:  "
                        + ComposeLines.bind(mount.source(), mount.target()));
        return remedy.map(advice -> new Hazard(
                Hazard.Kind.DETACH,
                mount.source(),
                wanted.name() + " would no longer find its data at " + mount.target() + "; it is in " + mount.source()
                        + " on its node",
                List.of("To keep the data, " + advice)));
    }

    /** A replica follows its volumes, so one that it begins to mount must be on the node with its files. */
    private static Optional<String> moveOfDistantVolume(
            ClusterState state, Service live, Mount mount, ServiceSpec wanted) {
        Set<String> known = Immutable.sorted(
                VolumeMount.of(state.spec(live)).stream().map(VolumeMount::name).toList());
        if (VolumeMount.of(wanted).stream().map(VolumeMount::name).allMatch(known::contains)) {
            return Optional.empty();
        }
        var scheduler = new VolumeScheduler(state);
        for (SlotTasks slotTasks : SlotTasks.all(state.tasks().of(live.id()))) {
            List<Location> files =
                    HostFiles.inUse(state, state.spec(live), slotTasks.slot(), slotTasks.tasks()).stream()
                            .filter(location -> location.storage().equals(mount.source()))
                            .toList();
            Location home = VolumeScheduler.holding(state, wanted, HostFiles.mounted(wanted, files))
                    .orElse(null);
            if (home != null
                    && scheduler.allowed(state, wanted, slotTasks.slot())
                            instanceof VolumeAffinity.Nodes.Only(var nodes, var volume)
                    && !nodes.contains(home.node())) {
                return Optional.of(
                        "first run: stackctl volume move " + volume + " " + VolumeReasons.name(state, home.node()));
            }
        }
        return Optional.empty();
    }

    private static List<Mount> mountsWithData(ClusterState state, Service live) {
        ServiceSpec spec = state.spec(live);
        List<Mount> candidates = Mounts.of(spec).stream()
                .filter(mount -> mount.isHostData() && !HostFiles.isDataDirectory(spec, mount))
                .toList();
        if (candidates.isEmpty()) {
            return List.of();
        }
        var paths = new TreeSet<String>();
        state.tasks()
                .of(live.id())
                .forEach(task -> paths.addAll(task.status().writtenStorage().values()));
        state.replicaFiles()
                .values()
                .filter(files -> files.service().equals(live.name()))
                .flatMap(files -> files.locations().stream())
                .map(Location::storage)
                .forEach(paths::add);
        return candidates.stream()
                .filter(mount -> paths.contains(mount.source()))
                .toList();
    }

    /** Whether the path shows the same files, through a mount at that path or above it. A volume may bind them too. */
    private static boolean isKept(Mount data, ServiceSpec wanted) {
        return wanted.container().mounts().stream().anyMatch(mount -> {
            String target = MountContent.normalize(mount.target());
            return (data.target() + "/").startsWith(target + "/")
                    && Colocation.hostPath(mount)
                            .map(source -> MountContent.normalize(source)
                                    + data.target().substring(target.length()))
                            .equals(Optional.of(data.source()));
        });
    }
}
