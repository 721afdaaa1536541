package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.LocalVolume.Claim;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.backup.BackupSettings;
import io.stackctl.spec.backup.PolicyLabel;
import io.stackctl.storage.SharedStorage;
import io.stackctl.volume.VolumeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the volumes and dumps of a cluster that can be backed up. */
public final class BackupSources {
    /** A service's mount of a volume. {@code owns} is false if the service's stack declares the volume external. */
    private record Mount(Service service, ServiceSpec spec, boolean writes, boolean owns, Optional<PolicyLabel> label) {
        boolean isGlobal() {
            return spec.mode().onEachNode();
        }
    }

    private final ClusterState state;
    private final SharedStorage sharedStorage;
    private final Map<String, List<Mount>> mountsByVolume = new TreeMap<>();
    private final List<BackupSource> dumps = new ArrayList<>();

    public BackupSources(ClusterState state) {
        this.state = state;
        this.sharedStorage = new SharedStorage(state);
        state.services().forEach(this::addService);
        mountsByVolume.keySet().removeIf(this::isOnlySharedStorage);
    }

    private boolean isOnlySharedStorage(String name) {
        return sharedStorage.isShared(VolumeCopy.volume(state, name))
                && nodesWithCopy(name).isEmpty();
    }

    /** A quarantined service may have lost its spec. It has no sources, because its mounts and policies are unknown. */
    static Stream<Service> servicesWithoutSpec(ClusterState state) {
        return state.services().values().filter(service -> !state.specs().contains(service.spec()));
    }

    private void addService(Service service) {
        if (!state.specs().contains(service.spec())) {
            return;
        }
        ServiceSpec spec = state.spec(service);
        if (service.removing() || RunOnce.source(spec).isPresent()) {
            return;
        }
        BackupSettings settings = BackupSettings.of(spec);
        if (settings.dump().isPresent()) {
            DumpSources.of(state, service, settings.dump().get()).ifPresent(dumps::add);
        }
        for (MountSpec declared : AnonymousVolumes.mounts(spec)) {
            if (declared instanceof MountSpec.Volume volume && volume.onNodeDisk() && !volume.disposable()) {
                boolean owns = volume.labels().containsKey(Namespace.LABEL);
                var mount = new Mount(service, spec, !volume.readOnly(), owns, settings.labelOf(volume));
                for (String name : VolumeNames.of(spec, volume)) {
                    mountsByVolume.computeIfAbsent(name, _ -> new ArrayList<>()).add(mount);
                }
            }
        }
    }

    public List<BackupSource> all() {
        return Stream.concat(volumes().stream(), dumps.stream()).toList();
    }

    /** Copies that the same replica writes form one source, so that they are saved at the same instant. */
    List<BackupSource> volumes() {
        List<VolumeCopy> included =
                copies().stream().filter(copy -> includes(copy.name())).toList();
        List<List<VolumeCopy>> groups = Groups.of(included, this::writerKeys);
        return groups.stream().map(this::volumeSource).toList();
    }

    /** Whether a service mounts the volume, and it is not excluded. A policy of one service overrides another's exclusion. */
    boolean includes(String name) {
        List<PolicyLabel> labels = labelsOf(name);
        boolean excluded = !labels.isEmpty() && labels.stream().allMatch(PolicyLabel.Off.class::isInstance);
        return mountsByVolume.containsKey(name) && !excluded;
    }

    /** Returns all volume copies that hold service data, including those that are excluded from backups. */
    List<VolumeCopy> copies() {
        List<VolumeCopy> copies = new ArrayList<>();
        for (String name : mountsByVolume.keySet()) {
            nodesWithCopy(name).forEach(node -> copies.add(new VolumeCopy(name, node)));
        }
        return copies;
    }

    private SortedSet<NodeId> nodesWithCopy(String name) {
        LocalVolume recorded = VolumeCopy.volume(state, name);
        SortedSet<NodeId> nodes = new TreeSet<>(recorded.nodes());
        if (mountsOf(name).stream().allMatch(Mount::isGlobal)) {
            // No global task waits for a removed node, so nothing would ever release the copy there.
            nodes.removeIf(node -> !state.nodes().contains(node));
        }
        for (Mount mount : mountsOf(name)) {
            // No location is recorded for a global service, or for a volume that tasks only read.
            if (mount.isGlobal() || recorded.copies().isEmpty()) {
                nodes.addAll(unrecordedNodes(mount.service(), recorded));
            }
        }
        nodes.removeIf(node -> !sharedStorage.isLocalOn(recorded, node));
        return nodes;
    }

    private List<NodeId> unrecordedNodes(Service service, LocalVolume volume) {
        // A stopped service has no tasks.
        List<NodeId> nodes =
                service.stopped() ? nodesInBackupStatuses(volume.name()) : nodesOfTasks(service, volume.name());
        return nodes.stream()
                .filter(node -> state.nodes().contains(node) && !volume.copies().containsKey(node))
                .toList();
    }

    private List<NodeId> nodesInBackupStatuses(String name) {
        List<NodeId> nodes = new ArrayList<>();
        for (BackupStatus status : state.backupStatuses()) {
            Subject subject = status.subject();
            boolean ofVolume = subject.kind() == Kind.VOLUME && subject.name().equals(name);
            if (ofVolume && VolumeCopy.replica(subject.copy()).isEmpty()) {
                nodes.add(new NodeId(subject.copy()));
            }
        }
        return nodes;
    }

    private List<NodeId> nodesOfTasks(Service service, String name) {
        List<NodeId> nodes = new ArrayList<>();
        for (Task task : state.tasks().of(service.id())) {
            if (hasMounted(task, name)) {
                task.node().ifPresent(nodes::add);
            }
        }
        return nodes;
    }

    private boolean hasMounted(Task task, String name) {
        if (task.status().container().isEmpty() && task.status().runningSince().isEmpty()) {
            return false;
        }
        Optional<ServiceSpec> spec = state.specs().get(task.spec());
        return spec.isPresent()
                && VolumeNames.nonDisposable(spec.get(), task.slot()).contains(name);
    }

    /** Identifies the replicas that write the copy. A service without a claim on it counts as its first replica. */
    private Stream<String> writerKeys(VolumeCopy copy) {
        List<Claim> claims = VolumeCopy.volume(state, copy.name()).claimsOn(copy.node());
        List<Claim> writers = new ArrayList<>();
        for (Mount mount : mountsOf(copy.name())) {
            if (mount.writes()) {
                String service = mount.spec().name();
                List<Claim> replicas = claims.stream()
                        .filter(claim -> claim.service().equals(service))
                        .toList();
                writers.addAll(replicas.isEmpty() ? List.of(new Claim(service, 1)) : replicas);
            }
        }
        return writers.stream().map(writer -> copy.node().value() + "/" + writer.service() + "/" + writer.slot());
    }

    private List<Mount> mountsOf(String name) {
        return mountsByVolume.getOrDefault(name, List.of());
    }

    /**
     * Returns the volume's backup labels. If the owning stack mounts the volume, only its labels count, so that another
     * stack cannot disable the backups or shorten their retention.
     */
    private List<PolicyLabel> labelsOf(String name) {
        List<Mount> owners = mountsOf(name).stream().filter(Mount::owns).toList();
        List<Mount> deciding = owners.isEmpty() ? mountsOf(name) : owners;
        return deciding.stream().flatMap(mount -> mount.label().stream()).toList();
    }

    private BackupSource volumeSource(List<VolumeCopy> copies) {
        List<Subject> subjects = new ArrayList<>();
        Map<String, ServiceSpec> services = new TreeMap<>();
        List<PolicyLabel> labels = new ArrayList<>();
        for (VolumeCopy copy : copies) {
            List<Mount> mounts = mountsOf(copy.name());
            subjects.add(copy.subject(state, mounts.stream().anyMatch(Mount::isGlobal)));
            mounts.forEach(mount -> services.put(mount.spec().name(), mount.spec()));
            labels.addAll(labelsOf(copy.name()));
        }
        return new BackupSource(
                List.copyOf(subjects),
                Optional.of(copies.getFirst().node()),
                List.copyOf(services.values()),
                List.copyOf(labels),
                "",
                whyUnavailable(copies));
    }

    private Optional<String> whyUnavailable(List<VolumeCopy> copies) {
        for (VolumeCopy copy : copies) {
            LocalVolume volume = VolumeCopy.volume(state, copy.name());
            if (volume.transfer().isPresent() || volume.awaitsRestore(copy.node())) {
                return Optional.of("volume " + copy.name() + " is being moved, imported or restored");
            }
        }
        return Optional.empty();
    }
}
