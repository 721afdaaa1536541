package io.stackctl.backup;

import io.stackctl.backup.DataInventory.Origin;
import io.stackctl.backup.DataInventory.Use;
import io.stackctl.backup.DataMount.Storage;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.LocalVolume.Claim;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.backup.BackupSettings;
import io.stackctl.spec.backup.PolicyLabel;
import io.stackctl.storage.SharedStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the volumes, host directories and dumps of a cluster that can be backed up. */
public final class BackupSources {
    private final ClusterState state;
    private final UpcomingRelease upcoming;
    private final SharedStorage sharedStorage;
    private final DataInventory inventory;

    /** The uses of each local volume, and of each host directory with a policy. */
    private final Map<String, List<Use>> usesByVolume = new TreeMap<>();

    public BackupSources(ClusterState state) {
        this(state, UpcomingRelease.NONE);
    }

    public BackupSources(ClusterState state, UpcomingRelease upcoming) {
        this.state = state;
        this.upcoming = upcoming;
        this.sharedStorage = new SharedStorage(state);
        this.inventory = new DataInventory(state, upcoming.services());
        inventory.names().forEach(this::add);
        usesByVolume.keySet().removeIf(this::isOnlySharedStorage);
    }

    private void add(String name) {
        List<Use> all = inventory.uses(name);
        List<Use> volumes = all.stream()
                .filter(use -> use.mount().storage() == Storage.VOLUME)
                .toList();
        List<Use> binds = all.stream().filter(use -> use.mount().isBind()).toList();
        if (!volumes.isEmpty()) {
            usesByVolume.put(name, volumes);
        } else if (wantsBackups(deciding(binds))) {
            usesByVolume.put(name, binds);
        }
    }

    /** The next release can turn backups on before it starts, but not off. */
    private static List<DataMount> deciding(List<Use> uses) {
        List<DataMount> present = DataInventory.deciding(uses);
        List<DataMount> next = uses.stream()
                .filter(use ->
                        use.origin() == Origin.NEXT_RELEASE && use.mount().owns())
                .map(Use::mount)
                .toList();
        return !wantsBackups(present) && wantsBackups(next) ? next : present;
    }

    private static boolean wantsBackups(List<DataMount> mounts) {
        return mounts.stream().anyMatch(mount -> !mount.isBind() || mount.requestsHostBackup())
                && !DataInventory.isExcluded(mounts);
    }

    DataInventory inventory() {
        return inventory;
    }

    /** The host directory that is backed up under this volume name, and that a restore may replace. */
    public Optional<String> hostPath(String name) {
        return deciding(usesOf(name)).stream()
                .filter(DataMount::requestsHostBackup)
                .map(DataMount::hostPath)
                .findFirst();
    }

    /** The specs that {@link #hostPath} can come from, including those that only a running task still has. */
    public List<ServiceSpec> hostBinders(String name) {
        return usesOf(name).stream()
                .map(Use::mount)
                .filter(DataMount::requestsHostBackup)
                .map(DataMount::spec)
                .toList();
    }

    private boolean isOnlySharedStorage(String name) {
        return sharedStorage.isShared(VolumeCopy.volume(state, name))
                && nodesWithCopy(name).isEmpty();
    }

    /** A quarantined service may have lost its spec. It has no sources, because its mounts and policies are unknown. */
    static Stream<Service> servicesWithoutSpec(ClusterState state) {
        return state.services().values().filter(service -> !state.specs().contains(service.spec()));
    }

    public List<BackupSource> all() {
        List<BackupSource> sources = new ArrayList<>(volumes());
        for (Service service : state.services()) {
            DataInventory.currentSpec(state, service)
                    .flatMap(spec -> BackupSettings.of(spec).dump())
                    .flatMap(label -> DumpSources.of(state, service, label))
                    .ifPresent(sources::add);
        }
        return sources;
    }

    /** Copies that the same replica writes form one source, so that they are saved at the same instant. */
    List<BackupSource> volumes() {
        List<VolumeCopy> included =
                copies().stream().filter(copy -> includes(copy.name())).toList();
        List<List<VolumeCopy>> groups = Groups.of(included, this::writerKeys);
        return groups.stream().map(this::volumeSource).toList();
    }

    /** Whether a service mounts the volume, and it is not excluded. */
    boolean includes(String name) {
        return wantsBackups(deciding(usesOf(name)));
    }

    /** Returns all volume copies that hold service data, including those that are excluded from backups. */
    List<VolumeCopy> copies() {
        List<VolumeCopy> copies = new ArrayList<>();
        for (String name : usesByVolume.keySet()) {
            nodesWithCopy(name).forEach(node -> copies.add(new VolumeCopy(name, node)));
        }
        return copies;
    }

    SortedSet<NodeId> nodesWithCopy(String name) {
        LocalVolume recorded = VolumeCopy.volume(state, name);
        SortedSet<NodeId> nodes = new TreeSet<>(recorded.nodes());
        if (usesOf(name).stream().allMatch(use -> use.mount().isGlobal())) {
            // No global task waits for a removed node, so nothing would ever release the copy there.
            nodes.removeIf(node -> !state.nodes().contains(node));
        }
        for (NodeId node : observedNodes(recorded)) {
            if (state.nodes().contains(node) && !recorded.copies().containsKey(node)) {
                nodes.add(node);
            }
        }
        nodes.removeIf(node -> !sharedStorage.isLocalOn(recorded, node));
        return nodes;
    }

    /** No location is recorded for a global service, or for a volume that tasks only read. */
    private List<NodeId> observedNodes(LocalVolume volume) {
        String name = volume.name();
        List<NodeId> nodes = new ArrayList<>();
        for (Use use : usesOf(name)) {
            if (use.origin() == Origin.NEXT_RELEASE && use.mount().isBind()) {
                // The release adds x-backup to a directory that tasks may already write.
                inventory
                        .writers(DataMount.undeclaredName(
                                use.mount().spec(), use.mount().hostPath()))
                        .forEach(writer -> nodes.add(writer.node()));
            }
            if (use.service().isPresent()
                    && (use.mount().isGlobal() || volume.copies().isEmpty())) {
                Service service = use.service().get();
                // A stopped service has no tasks.
                nodes.addAll(service.stopped() ? nodesInBackupStatuses(name) : nodesOfTasks(service, name));
            }
        }
        inventory.writers(name).stream()
                .filter(writer -> writer.mount().isLocal())
                .forEach(writer -> nodes.add(writer.node()));
        upcoming.unrecorded().stream().filter(copy -> copy.name().equals(name)).forEach(copy -> nodes.add(copy.node()));
        return nodes;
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
        Optional<ServiceSpec> spec = state.specs().get(task.spec());
        return DataInventory.hasStarted(task)
                && spec.isPresent()
                && DataMount.of(spec.get(), task).stream()
                        .anyMatch(mount -> mount.isLocal() && mount.name().equals(name));
    }

    /** Identifies the replicas that write the copy. A service without a claim on it counts as its first replica. */
    private Stream<String> writerKeys(VolumeCopy copy) {
        List<Claim> claims = VolumeCopy.volume(state, copy.name()).claimsOn(copy.node());
        List<String> keys = new ArrayList<>();
        for (Use use : usesOf(copy.name())) {
            if (!use.mount().writes()) {
                continue;
            }
            String service = use.mount().spec().name();
            List<Claim> replicas = claims.stream()
                    .filter(claim -> claim.service().equals(service))
                    .toList();
            for (Claim writer : replicas.isEmpty() ? List.of(new Claim(service, 1)) : replicas) {
                keys.add(copy.node().value() + "/" + service + "/" + writer.slot() + "/" + use.origin());
            }
        }
        return keys.stream();
    }

    private List<Use> usesOf(String name) {
        return usesByVolume.getOrDefault(name, List.of());
    }

    private BackupSource volumeSource(List<VolumeCopy> copies) {
        List<Subject> subjects = new ArrayList<>();
        Map<String, ServiceSpec> services = new TreeMap<>();
        List<PolicyLabel> labels = new ArrayList<>();
        SortedMap<String, String> hostPaths = new TreeMap<>();
        for (VolumeCopy copy : copies) {
            List<DataMount> mounts =
                    usesOf(copy.name()).stream().map(Use::mount).toList();
            subjects.add(copy.subject(state, mounts.stream().anyMatch(DataMount::isGlobal)));
            mounts.forEach(mount -> services.putIfAbsent(mount.spec().name(), mount.spec()));
            deciding(usesOf(copy.name())).forEach(mount -> mount.label().ifPresent(labels::add));
            hostPath(copy.name()).ifPresent(path -> hostPaths.put(copy.name(), path));
        }
        return new BackupSource(
                List.copyOf(subjects),
                Optional.of(copies.getFirst().node()),
                List.copyOf(services.values()),
                List.copyOf(labels),
                "",
                whyUnavailable(copies),
                hostPaths);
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
