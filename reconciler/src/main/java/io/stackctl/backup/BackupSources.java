package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume.Claim;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.volume.VolumeNames;
import io.stackctl.volume.VolumeOperations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the volumes and dumps of a cluster that can be backed up. */
public final class BackupSources {
    /**
     * Replaces the policy of an invalid backup label. It is due every minute, so the error is reported within a minute.
     */
    private static final BackupPolicy INVALID_LABEL_POLICY = BackupPolicy.parse("schedule=* * * * *");

    private record Mount(Service service, ServiceSpec spec, boolean writes, boolean owns, Optional<String> label) {}

    private final ClusterState state;
    private final Map<String, List<Mount>> mounts = new TreeMap<>();
    private final List<BackupSource> dumps = new ArrayList<>();

    public BackupSources(ClusterState state) {
        this.state = state;
        for (var service : state.services()) {
            var spec = state.spec(service);
            if (!service.removing() && RunOnce.source(spec).isEmpty()) {
                addMounts(service, spec);
                Optional.ofNullable(spec.labels().get(BackupPolicy.DUMP_LABEL))
                        .filter(_ -> !service.stopped() && !spec.mode().equals(new Mode.Replicated(0)))
                        .ifPresent(label -> dumps.add(dump(service, spec, label)));
            }
        }
        state.nodes()
                .values()
                .flatMap(node -> node.description().engine().stream())
                .forEach(engine -> engine.sharedVolumes().forEach(mounts::remove));
    }

    private void addMounts(Service service, ServiceSpec spec) {
        for (var mount : AnonymousVolumes.mounts(spec)) {
            if (mount instanceof MountSpec.Volume volume && volume.onNodeDisk() && !volume.disposable()) {
                var label = Optional.ofNullable(spec.labels()
                        .get(BackupPolicy.VOLUME_LABEL + volume.name().orElseThrow()));
                VolumeNames.of(spec, volume)
                        .forEach(name -> mounts.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(new Mount(
                                        service,
                                        spec,
                                        !volume.readOnly(),
                                        volume.labels().containsKey(Namespace.LABEL),
                                        label)));
            }
        }
    }

    public List<BackupSource> all() {
        return Stream.concat(volumes().stream(), dumps.stream()).toList();
    }

    List<BackupSource> volumes() {
        return Groups.of(copies().stream().filter(copy -> includes(copy.name())).toList(), this::writers).stream()
                .map(this::volumeSource)
                .toList();
    }

    /** Whether a service mounts the volume, and it is not excluded. A policy of one service overrides another's exclusion. */
    boolean includes(String name) {
        return mounts.containsKey(name)
                && !backupLabels(name).distinct().toList().equals(List.of(BackupPolicy.OFF));
    }

    /** Returns all volume copies that hold service data, including those that are excluded from backups. */
    List<VolumeCopy> copies() {
        var copies = new TreeSet<VolumeCopy>();
        mounts.forEach((name, users) -> {
            var volume = VolumeCopy.volume(state, name);
            boolean global =
                    users.stream().allMatch(mount -> mount.spec().mode().onEachNode());
            // Skip a global service's copy on a removed node: no task waits for that node, so nothing would ever
            // release the copy.
            volume.nodes().stream()
                    .filter(node -> !global || state.nodes().contains(node))
                    .forEach(node -> copies.add(new VolumeCopy(name, node)));
            users.stream()
                    .filter(mount ->
                            mount.spec().mode().onEachNode() || volume.copies().isEmpty())
                    .flatMap(mount -> unrecordedNodes(mount.service(), name))
                    .filter(node ->
                            state.nodes().contains(node) && !volume.copies().containsKey(node))
                    .forEach(node -> copies.add(new VolumeCopy(name, node)));
        });
        return List.copyOf(copies);
    }

    /**
     * Finds the nodes of copies without a recorded location: those of a global service, and those that tasks only read.
     * Uses the service's tasks, or the backup statuses if the service is stopped and so has no tasks.
     */
    private Stream<NodeId> unrecordedNodes(Service service, String name) {
        if (service.stopped()) {
            return state.backupStatuses()
                    .values()
                    .map(BackupStatus::subject)
                    .filter(subject -> subject.kind() == Kind.VOLUME
                            && subject.name().equals(name)
                            && VolumeCopy.replica(subject.copy()).isEmpty())
                    .map(subject -> new NodeId(subject.copy()));
        }
        return state.tasks()
                .of(service.id())
                .values()
                .filter(task -> (task.status().container().isPresent()
                                || task.status().runningSince().isPresent())
                        && VolumeNames.nonDisposable(state.spec(task.spec()), task.slot())
                                .contains(name))
                .flatMap(task -> task.node().stream());
    }

    private Stream<String> writers(VolumeCopy copy) {
        var claims = VolumeCopy.volume(state, copy.name()).claimsOn(copy.node());
        return mounts(copy.name())
                .filter(Mount::writes)
                .map(mount -> mount.spec().name())
                .flatMap(service -> {
                    var serviceClaims = claims.stream()
                            .filter(claim -> claim.service().equals(service))
                            .toList();
                    return serviceClaims.isEmpty() ? Stream.of(new Claim(service, 1)) : serviceClaims.stream();
                })
                .map(claim -> copy.node() + " " + claim);
    }

    private Stream<Mount> mounts(String name) {
        return mounts.getOrDefault(name, List.of()).stream();
    }

    /**
     * Returns the volume's backup labels. If the owning stack mounts the volume, only its labels count, so that another
     * stack cannot disable the backups or shorten their retention.
     */
    private Stream<String> backupLabels(String name) {
        boolean owned = mounts(name).anyMatch(Mount::owns);
        return mounts(name).filter(mount -> mount.owns() || !owned).flatMap(mount -> mount.label().stream());
    }

    private BackupSource volumeSource(List<VolumeCopy> copies) {
        var services = new TreeMap<String, ServiceSpec>();
        var obstacles = new ArrayList<String>();
        for (var copy : copies) {
            mounts(copy.name()).forEach(mount -> services.put(mount.spec().name(), mount.spec()));
            var volume = VolumeCopy.volume(state, copy.name());
            if (volume.transfer().isPresent() || volume.awaitsRestore(copy.node())) {
                obstacles.add("volume " + copy.name() + " is being moved, imported or restored");
            }
        }
        var policies = copies.stream()
                .flatMap(copy -> backupLabels(copy.name()))
                .filter(label -> !label.equals(BackupPolicy.OFF))
                .distinct()
                .map(label -> policy(label, false, obstacles))
                .toList();
        return new BackupSource(
                copies.stream()
                        .map(copy -> copy.subject(
                                state,
                                mounts(copy.name())
                                        .anyMatch(mount -> mount.spec().mode().onEachNode())))
                        .toList(),
                Optional.of(copies.getFirst().node()),
                List.copyOf(services.values()),
                policies,
                "",
                obstacles.stream().findFirst());
    }

    private BackupSource dump(Service service, ServiceSpec spec, String label) {
        var obstacles = new ArrayList<String>();
        var policy = policy(label, true, obstacles);
        // A task with an older spec may have more privileges than the client that submitted the dump command. Use such
        // a task only if that client is allowed to deploy its spec.
        var task = state.tasks()
                .of(service.id())
                .values()
                .filter(candidate -> candidate.staying()
                        && candidate.phase() == Phase.RUNNING
                        && !VolumeOperations.isLost(state, candidate)
                        && spec.submitted().scope().stream()
                                .allMatch(scope ->
                                        state.spec(candidate.spec()).container().equals(spec.container())
                                                || new SpecPolicy(scope)
                                                        .check(state, state.spec(candidate.spec()))
                                                        .isEmpty()))
                .min(Comparator.comparing(Task::slot));
        if (task.isEmpty()) {
            obstacles.add("service " + spec.name() + " has no running task");
        }
        return new BackupSource(
                List.of(new Subject(Kind.DUMP, spec.name(), "")),
                task.flatMap(Task::node),
                List.of(spec),
                List.of(policy),
                task.flatMap(candidate -> candidate.status().container()).orElse(""),
                obstacles.stream().findFirst());
    }

    private static BackupPolicy policy(String label, boolean dump, List<String> obstacles) {
        try {
            var policy = BackupPolicy.parse(label);
            if (policy.command().isBlank() != dump) {
                return policy;
            }
            obstacles.add(
                    "its backup label is invalid: " + (dump ? "a dump needs a command" : "a volume has no command"));
        } catch (IllegalArgumentException invalid) {
            obstacles.add("its backup label is invalid: " + invalid.getMessage());
        }
        return INVALID_LABEL_POLICY;
    }
}
