package io.stackctl.backup;

import io.stackctl.backup.CoverageGap.Reason;
import io.stackctl.backup.DataInventory.Use;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Task;
import io.stackctl.storage.SharedStorage;
import io.stackctl.volume.VolumeOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the data that services write and that no scheduled backup saves. */
public final class BackupCoverage {
    private final ClusterState state;
    private final BackupSources sources;
    private final SharedStorage sharedStorage;
    private final SortedSet<VolumeCopy> scheduled = new TreeSet<>();
    private final Map<NodeId, List<String>> scheduledHostPaths = new TreeMap<>();
    private final Map<String, CoverageGap> gaps = new TreeMap<>();

    private BackupCoverage(ClusterState state, BackupSources sources) {
        this.state = state;
        this.sources = sources;
        this.sharedStorage = new SharedStorage(state);
        for (BackupJob job : BackupJob.all(state, sources)) {
            BackupSource source = job.source();
            if (job.isScheduled() && source.kind() == BackupStatus.Kind.VOLUME) {
                NodeId node = source.node().orElseThrow();
                source.names().forEach(name -> scheduled.add(new VolumeCopy(name, node)));
                scheduledHostPaths
                        .computeIfAbsent(node, _ -> new ArrayList<>())
                        .addAll(source.hostPaths().values());
            }
        }
    }

    public static List<CoverageGap> gaps(ClusterState state, BackupSources sources) {
        var coverage = new BackupCoverage(state, sources);
        sources.inventory().names().forEach(coverage::examine);
        BackupSources.servicesWithoutSpec(state)
                .forEach(service -> coverage.add(new CoverageGap(
                        service.name(),
                        Reason.MISSING_SPEC,
                        OwningStack.of(state, service),
                        List.of(service.name()),
                        "",
                        List.of())));
        return List.copyOf(coverage.gaps.values());
    }

    /** The gaps that the user has not chosen, in a cluster that takes backups. */
    public static List<CoverageGap> warnings(ClusterState state) {
        if (writableRepository(state).isEmpty()) {
            return List.of();
        }
        return gaps(state, new BackupSources(state)).stream()
                .filter(gap -> gap.reason().needsAttention() && !hasOnlyReplacedWriters(state, gap))
                .toList();
    }

    /** A node that returns after a failover is up before it has reported the end of the tasks that were replaced. */
    private static boolean hasOnlyReplacedWriters(ClusterState state, CoverageGap gap) {
        if (gap.reason() != Reason.OLD_COPY) {
            return false;
        }
        List<Task> tasks =
                VolumeOperations.tasks(state, gap.name(), gap.nodes()::contains).toList();
        return !tasks.isEmpty() && tasks.stream().noneMatch(Task::occupiesSlot);
    }

    public static Optional<String> writableRepository(ClusterState state) {
        return state.backupRepositories()
                .values()
                .filter(repository -> repository.mode() != BackupRepository.Mode.READ_ONLY)
                .map(BackupRepository::name)
                .findFirst();
    }

    private void examine(String name) {
        List<Use> uses = sources.inventory().uses(name);
        boolean excluded = !sources.includes(name) && DataInventory.isExcluded(DataInventory.deciding(uses));
        SortedSet<NodeId> copies = sources.nodesWithCopy(name);
        SortedSet<NodeId> nodes = new TreeSet<>(copies);
        sources.inventory().writers(name).forEach(writer -> nodes.add(writer.node()));
        for (Use use : uses) {
            DataMount mount = use.mount();
            if (!mount.writes() && mount.storage() != DataMount.Storage.VOLUME) {
                continue;
            }
            if (nodes.isEmpty()) {
                add(mount, excluded ? Reason.EXCLUDED : reasonWithoutNode(mount), List.of());
            }
            Map<Reason, List<NodeId>> byReason = new TreeMap<>();
            for (NodeId node : nodes) {
                if (!isCovered(mount, node)
                        && !VolumeCopy.volume(state, mount.name()).unwritten().contains(node)) {
                    Reason reason = excluded ? Reason.EXCLUDED : reasonOn(node, mount, copies);
                    byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(node);
                }
            }
            byReason.forEach((reason, affected) -> add(mount, reason, affected));
        }
    }

    private boolean isCovered(DataMount mount, NodeId node) {
        if (mount.isBind()) {
            return scheduledHostPaths.getOrDefault(node, List.of()).stream()
                    .anyMatch(directory -> DataMount.contains(directory, mount.hostPath()));
        }
        return scheduled.contains(new VolumeCopy(mount.name(), node));
    }

    private Optional<Reason> reasonInSpec(DataMount mount) {
        return switch (mount.storage()) {
            case VOLUME -> Optional.empty();
            case DISPOSABLE -> Optional.of(Reason.DISPOSABLE);
            case SHARED -> Optional.of(Reason.SHARED_STORAGE);
            case VARIABLE_NAME -> Optional.of(Reason.VARIABLE_NAME);

            case TASK -> Optional.of(Reason.TASK_STORAGE);
            case DATA_DIRECTORY, OTHER_HOST_PATH ->
                sources.hostPath(mount.name()).isPresent() ? Optional.empty() : Optional.of(Reason.HOST_PATH);
        };
    }

    private Reason reasonWithoutNode(DataMount mount) {
        boolean shared = sharedStorage.isShared(VolumeCopy.volume(state, mount.name()));
        return reasonInSpec(mount).orElse(shared ? Reason.SHARED_STORAGE : Reason.NOT_CREATED);
    }

    private Reason reasonOn(NodeId node, DataMount mount, SortedSet<NodeId> copies) {
        Optional<Reason> inSpec = reasonInSpec(mount);
        if (inSpec.isPresent()) {
            return inSpec.get();
        }
        if (!sharedStorage.isLocalOn(VolumeCopy.volume(state, mount.name()), node)) {
            return Reason.SHARED_STORAGE;
        }
        if (!copies.contains(node)) {
            return Reason.OLD_COPY;
        }
        return writableRepository(state).isPresent() ? Reason.NO_SCHEDULE : Reason.NO_REPOSITORY;
    }

    private void add(DataMount mount, Reason reason, List<NodeId> nodes) {
        String name = mount.isBind() ? mount.hostPath() : mount.name();
        add(new CoverageGap(
                name,
                reason,
                BackupSource.stack(mount.spec()),
                List.of(mount.spec().name()),
                mount.target(),
                nodes));
    }

    private void add(CoverageGap gap) {
        gaps.merge(
                gap.key(),
                gap,
                (first, second) -> new CoverageGap(
                        first.name(),
                        first.reason(),
                        first.stack(),
                        union(first.services(), second.services()),
                        first.target(),
                        union(first.nodes(), second.nodes())));
    }

    private static <T> List<T> union(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
