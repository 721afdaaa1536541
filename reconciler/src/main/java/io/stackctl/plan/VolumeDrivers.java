package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.SharedStorage;
import io.stackctl.storage.TasksBySpec;
import io.stackctl.volume.VolumeNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps a spec from describing an existing local volume as shared storage, or the reverse. The engine ignores the new
 * driver and options, but placement, backups and standbys follow the spec, and would abandon the data.
 */
final class VolumeDrivers {
    /** A mount with the driver of the volume that exists on {@code nodes}. */
    record Existing(MountSpec.Volume mount, SortedSet<NodeId> nodes) {}

    private final PlanDraft draft;
    private final ClusterState state;
    private final ServiceSpec spec;
    private final SharedStorage sharedStorage;
    private final Map<String, MountSpec.Volume> ownLiveVolumes;

    VolumeDrivers(PlanDraft draft, ServiceSpec spec) {
        this.draft = draft;
        this.state = draft.state();
        this.spec = spec;
        this.sharedStorage = new SharedStorage(state);
        this.ownLiveVolumes = declarations(state, draft.liveService(spec.name()).stream());
    }

    /** Returns the spec with the drivers of the existing volumes that it contradicts. */
    static ServiceSpec keepExisting(PlanDraft draft, ServiceSpec spec) {
        if (dataVolumes(spec).findAny().isEmpty()) {
            return spec;
        }
        var drivers = new VolumeDrivers(draft, spec);
        List<MountSpec> mounts = spec.container().mounts().stream()
                .map(mount -> mount instanceof MountSpec.Volume volume && declaresData(volume)
                        ? drivers.contradictedBy(volume).map(Existing::mount).orElse(volume)
                        : mount)
                .toList();
        return spec.withContainer(spec.container().withMounts(mounts));
    }

    /** The named volumes that are neither external nor disposable. */
    static Stream<MountSpec.Volume> dataVolumes(ServiceSpec spec) {
        return spec.container().mounts().stream()
                .filter(MountSpec.Volume.class::isInstance)
                .map(MountSpec.Volume.class::cast)
                .filter(VolumeDrivers::declaresData);
    }

    private static boolean declaresData(MountSpec.Volume volume) {
        return volume.name().isPresent() && volume.described() && !volume.disposable();
    }

    /** Empty if the service already mounts the volume that way: its latest data may then be in either storage. */
    Optional<Existing> contradictedBy(MountSpec.Volume wanted) {
        Optional<MountSpec.Volume> live = liveDeclaration(wanted);
        if (live.isPresent() && live.get().onNodeDisk() == wanted.onNodeDisk()) {
            return Optional.empty();
        }
        if (live.isEmpty() && !hasOnlyLocalData(wanted)) {
            return Optional.empty();
        }
        Optional<Existing> existing = wanted.onNodeDisk()
                ? live.map(shared -> new Existing(withDriver(wanted, shared.driver()), sharedNodes(shared)))
                : Optional.of(
                        new Existing(withDriver(wanted, live.flatMap(MountSpec.Volume::driver)), localNodes(wanted)));
        return existing.filter(found -> !found.nodes().isEmpty());
    }

    /** False if the name is also shared storage, which may have newer data, or if the service cannot reach the local copies. */
    private boolean hasOnlyLocalData(MountSpec.Volume mount) {
        return reportingNodes(mount).isEmpty()
                && recordedLocalNodes(mount).stream()
                        .anyMatch(id -> state.nodes()
                                .get(id)
                                .map(node -> Constraints.match(spec.placement().constraints(), node))
                                .orElse(true));
    }

    /** The nodes that are recorded as having the volume's data on their own disk. */
    SortedSet<NodeId> recordedLocalNodes(MountSpec.Volume mount) {
        var nodes = new TreeSet<NodeId>();
        for (String name : names(mount)) {
            state.volumes().get(name).stream()
                    .flatMap(volume -> volume.nodes().stream())
                    .filter(node -> !sharedStorage.nodesReporting(name).contains(node))
                    .forEach(nodes::add);
        }
        return nodes;
    }

    /** How this service declares the volume now, or else how its stack does. Another stack's options may have its credentials. */
    private Optional<MountSpec.Volume> liveDeclaration(MountSpec.Volume wanted) {
        return wanted.name()
                .map(name ->
                        ownLiveVolumes.getOrDefault(name, draft.liveVolumes().get(name)));
    }

    /** The first declaration of each data volume in the services' current specs, by its name. */
    static Map<String, MountSpec.Volume> declarations(ClusterState state, Stream<Service> services) {
        var byName = new TreeMap<String, MountSpec.Volume>();
        services.flatMap(service -> state.specs().get(service.spec()).stream())
                .flatMap(VolumeDrivers::dataVolumes)
                .forEach(volume -> byName.putIfAbsent(volume.name().orElseThrow(), volume));
        return byName;
    }

    private SortedSet<NodeId> localNodes(MountSpec.Volume mount) {
        SortedSet<NodeId> nodes = recordedLocalNodes(mount);
        if (spec.mode().onEachNode() && reportingNodes(mount).isEmpty()) {
            // The copies of a global service are not recorded.
            nodes.addAll(nodesRunningWith(withDriver(mount, Optional.empty())));
        }
        return nodes;
    }

    private SortedSet<NodeId> sharedNodes(MountSpec.Volume live) {
        boolean inMemory = "tmpfs".equals(live.effectiveDriver().options().get("type"));
        if (inMemory || !recordedLocalNodes(live).isEmpty()) {
            return new TreeSet<>();
        }
        SortedSet<NodeId> nodes = reportingNodes(live);
        if (!spec.mode().onEachNode()) {
            // Nodes report a new volume with a delay, during which the task could move.
            nodes.addAll(nodesRunningWith(live));
        }
        return nodes;
    }

    private SortedSet<NodeId> reportingNodes(MountSpec.Volume mount) {
        var nodes = new TreeSet<NodeId>();
        names(mount).forEach(name -> nodes.addAll(sharedStorage.nodesReporting(name)));
        return nodes;
    }

    private List<NodeId> nodesRunningWith(MountSpec.Volume mount) {
        return TasksBySpec.matching(state, other -> declaresSameStorage(other, mount))
                .filter(task -> task.phase() == Phase.RUNNING)
                .flatMap(task -> task.node().stream())
                .toList();
    }

    private boolean declaresSameStorage(ServiceSpec other, MountSpec.Volume mount) {
        return other.name().equals(spec.name())
                && dataVolumes(other)
                        .anyMatch(volume ->
                                volume.name().equals(mount.name()) && volume.onNodeDisk() == mount.onNodeDisk());
    }

    private List<String> names(MountSpec.Volume mount) {
        return VolumeNames.of(spec, withDriver(mount, Optional.empty()));
    }

    private static MountSpec.Volume withDriver(MountSpec.Volume mount, Optional<MountSpec.Driver> driver) {
        return new MountSpec.Volume(
                mount.name(),
                mount.target(),
                mount.readOnly(),
                mount.noCopy(),
                mount.subpath(),
                mount.labels(),
                driver);
    }
}
