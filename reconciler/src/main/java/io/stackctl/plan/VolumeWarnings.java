package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.Capacity;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.storage.SharedStorage;
import io.stackctl.storage.TasksBySpec;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns about named volumes, which each node's engine owns. An existing volume keeps its original options regardless of
 * the compose file, and a volume does not move with a task.
 */
final class VolumeWarnings {
    private static final int MAX_LISTED_NAMES = 10;

    private final PlanDraft draft;
    private final ClusterState after;

    private VolumeWarnings(PlanDraft draft, ClusterState after) {
        this.draft = draft;
        this.after = after;
    }

    static List<String> of(PlanDraft draft, ClusterState after, List<ServiceSpec> requested) {
        var warnings = new VolumeWarnings(draft, after);
        var texts = new ArrayList<String>(warnings.driverConflicts(requested));
        texts.addAll(warnings.optionConflicts());
        texts.addAll(warnings.sharedStorageConflicts());
        draft.planned.stream()
                .filter(PlannedService::changesVersion)
                .flatMap(planned -> warnings.localDataWarning(planned).stream())
                .forEach(texts::add);
        return texts;
    }

    /** The named volumes of a service. */
    static Stream<MountSpec.Volume> namedVolumes(ServiceSpec spec) {
        return AnonymousVolumes.mounts(spec).stream()
                .filter(MountSpec.Volume.class::isInstance)
                .map(MountSpec.Volume.class::cast)
                .filter(volume -> volume.name().isPresent());
    }

    private List<String> sharedStorageConflicts() {
        SortedSet<String> mounted = new TreeSet<>();
        for (PlannedService planned : draft.planned) {
            VolumeMount.of(planned.spec()).forEach(mount -> mounted.add(mount.name()));
        }
        if (mounted.isEmpty()) {
            return List.of();
        }
        var sharedStorage = new SharedStorage(after);
        List<String> texts = new ArrayList<>();
        for (String name : mounted) {
            after.volumes().get(name).flatMap(sharedStorage::conflict).ifPresent(texts::add);
        }
        return List.copyOf(texts);
    }

    /** Reports volumes that are local although the file describes shared storage, or the reverse. */
    private List<String> driverConflicts(List<ServiceSpec> requested) {
        var texts = new TreeMap<String, String>();
        for (ServiceSpec spec : requested) {
            var drivers = new VolumeDrivers(draft, spec);
            for (MountSpec.Volume volume : VolumeDrivers.dataVolumes(spec).toList()) {
                driverConflict(drivers, volume)
                        .ifPresent(text -> texts.putIfAbsent(volume.name().orElseThrow(), text));
            }
        }
        return List.copyOf(texts.values());
    }

    private Optional<String> driverConflict(VolumeDrivers drivers, MountSpec.Volume volume) {
        String name = volume.name().orElseThrow();
        Optional<VolumeDrivers.Existing> existing = drivers.contradictedBy(volume);
        if (existing.isPresent()) {
            var differences =
                    volume.effectiveDriver().differences(existing.get().mount().effectiveDriver());
            return Optional.of(conflictWarning(
                    name, servicesMounting(volume), hostnames(existing.get().nodes()), differences));
        }
        if (volume.onNodeDisk() || drivers.recordedLocalNodes(volume).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "volume " + name + " has local data on " + formatNames(hostnames(drivers.recordedLocalNodes(volume)))
                        + ", which its tasks do not follow and backups do not cover; remove its driver and driver_opts to use"
                        + " that data, or stop its services and "
                        + VolumeRemedies.ofAny(after, name, drivers.recordedLocalNodes(volume))
                                .forget());
    }

    private SortedSet<String> servicesMounting(MountSpec.Volume volume) {
        return draft.planned.stream()
                .map(PlannedService::spec)
                .filter(spec ->
                        namedVolumes(spec).anyMatch(other -> other.name().equals(volume.name())))
                .map(ServiceSpec::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private SortedSet<String> hostnames(SortedSet<NodeId> nodes) {
        return nodes.stream()
                .map(node -> PlacementCheck.nodeName(after.nodes().get(node)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A volume in the compose files, and the services that use it. */
    private record DeclaredVolume(MountSpec.Volume volume, SortedSet<String> services) {}

    private List<String> optionConflicts() {
        var declared = new TreeMap<String, DeclaredVolume>();
        for (var planned : draft.planned) {
            namedVolumes(planned.spec())
                    .filter(MountSpec.Volume::described)
                    .forEach(volume -> declared.computeIfAbsent(
                                    volume.name().orElseThrow(), _ -> new DeclaredVolume(volume, new TreeSet<>()))
                            .services()
                            .add(planned.after().name()));
        }
        if (declared.isEmpty()) {
            return List.of();
        }
        var texts = new ArrayList<String>();
        firstUses(declared.navigableKeySet()).forEach((name, tasks) -> {
            var use = Optional.ofNullable(declared.get(name)).orElseThrow();
            var nodes = new TreeSet<String>();
            var differences = new TreeSet<String>();
            var withOtherLabels = new TreeSet<NodeId>();
            tasks.forEach((node, created) -> {
                if (created.definition().described()
                        && !userLabels(created.definition()).equals(userLabels(use.volume()))) {
                    withOtherLabels.add(node);
                }
                var changedOptions = use.volume()
                        .effectiveDriver()
                        .differences(created.definition().effectiveDriver());
                if (!changedOptions.isEmpty()) {
                    nodes.add(PlacementCheck.nodeName(after.nodes().get(node)));
                    differences.addAll(changedOptions);
                }
            });
            if (!nodes.isEmpty()) {
                texts.add(conflictWarning(name, use.services(), nodes, differences));
            }
            if (!withOtherLabels.isEmpty()) {
                texts.add("volume " + name + " keeps its original labels on " + formatNames(hostnames(withOtherLabels))
                        + ", because Docker does not update existing volumes");
            }
        });
        return List.copyOf(texts);
    }

    /** Omits the labels that stackctl sets, which take effect through the spec. */
    private static SortedMap<String, String> userLabels(MountSpec.Volume volume) {
        var labels = new TreeMap<>(volume.labels());
        labels.keySet().removeIf(KeptLabels::isReserved);
        return labels;
    }

    private static String conflictWarning(
            String volume, SortedSet<String> services, SortedSet<String> nodes, SortedSet<String> differences) {
        return "volume " + volume + " already exists on " + formatNames(nodes)
                + " with options that differ from the requested ones (" + String.join(", ", differences)
                + "), and Docker does not update existing volumes. Give the volume another name, or recreate "
                + "it and lose its data: run stackctl stop " + String.join(" ", services) + ", stackctl service rm "
                + String.join(" ", services)
                + ", then stackctl volume rm --all " + volume + ", and deploy again";
    }

    /** The oldest known task that used a volume on a node, and how that task defined the volume. */
    private record FirstUse(Task task, MountSpec.Volume definition) {}

    private SortedMap<String, SortedMap<NodeId, FirstUse>> firstUses(SortedSet<String> names) {
        var firstUses = new TreeMap<String, SortedMap<NodeId, FirstUse>>();
        Predicate<MountSpec.Volume> wanted =
                volume -> names.contains(volume.name().orElseThrow());
        var users =
                TasksBySpec.matching(draft.state(), spec -> namedVolumes(spec).anyMatch(wanted));
        for (var task : users.toList()) {
            if (task.node().isEmpty() || task.status().container().isEmpty()) {
                continue;
            }
            for (var volume :
                    namedVolumes(draft.state().spec(task.spec())).filter(wanted).toList()) {
                firstUses
                        .computeIfAbsent(volume.name().orElseThrow(), _ -> new TreeMap<>())
                        .merge(task.node().get(), new FirstUse(task, volume), VolumeWarnings::earlier);
            }
        }
        return firstUses;
    }

    private static FirstUse earlier(FirstUse first, FirstUse second) {
        return first.task().creationOrder().compareTo(second.task().creationOrder()) <= 0 ? first : second;
    }

    /** Warns if a service stores data on a node's local disk but may be scheduled on other nodes. */
    private Optional<String> localDataWarning(PlannedService planned) {
        var volumes = Stream.concat(
                        Mounts.of(planned.spec()).stream()
                                .filter(Mount::isOnNodeDisk)
                                .map(Mount::source),
                        DataDirectory.of(planned.spec()).stream().map(DataDirectory::volume))
                .distinct()
                .toList();
        boolean movable = planned.spec().mode() instanceof Mode.Replicated(int replicas) && replicas > 0;
        if (volumes.isEmpty()
                || !movable
                || after.settings().waitsForVolumes()
                || StandbyPolicy.isDeclaredIn(planned.spec().labels())) {
            return Optional.empty();
        }
        var nodes = after.nodes()
                .values()
                .filter(node -> node.availability() != Node.Availability.DRAIN)
                .map(Node::id)
                .toList();
        int eligibleNodes = nodes.size() < 2
                ? nodes.size()
                : Capacity.onEach(after, planned.after().spec(), nodes).possible();
        if (eligibleNodes < 2) {
            return Optional.empty();
        }

        return Optional.of(
                "service " + planned.after().name() + " starts with empty volumes (" + String.join(", ", volumes)
                        + ") on another node if its node is lost or drained. To make it wait for its data, run: stackctl swarm update --volume-failover=false");
    }

    static String formatNames(SortedSet<String> names) {
        int omitted = names.size() - MAX_LISTED_NAMES;
        return names.stream().limit(MAX_LISTED_NAMES).collect(Collectors.joining(", "))
                + (omitted > 0 ? " and " + omitted + " more" : "");
    }
}
