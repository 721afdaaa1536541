package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.Capacity;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns about named volumes, which each node's engine owns. An existing volume keeps its original options regardless of
 * the compose file, and a volume does not move with a task.
 */
final class VolumeWarnings {
    private static final int NAMED = 10;

    private final PlanDraft draft;
    private final ClusterState after;

    private VolumeWarnings(PlanDraft draft, ClusterState after) {
        this.draft = draft;
        this.after = after;
    }

    static List<String> of(PlanDraft draft, ClusterState after) {
        var warnings = new VolumeWarnings(draft, after);
        var texts = new ArrayList<String>(warnings.optionConflicts());
        draft.planned.stream()
                .filter(PlannedService::moves)
                .flatMap(planned -> warnings.localDataWarning(planned).stream())
                .forEach(texts::add);
        return texts;
    }

    /** The named volumes of a service. */
    static Stream<MountSpec.Volume> named(ServiceSpec spec) {
        return AnonymousVolumes.mounts(spec).stream()
                .filter(MountSpec.Volume.class::isInstance)
                .map(MountSpec.Volume.class::cast)
                .filter(volume -> volume.name().isPresent());
    }

    /** A volume in the compose files, and the services that use it. */
    private record Wanted(MountSpec.Volume volume, SortedSet<String> services) {}

    private List<String> optionConflicts() {
        var wanted = new TreeMap<String, Wanted>();
        for (var planned : draft.planned) {
            named(planned.spec())
                    .filter(MountSpec.Volume::described)
                    .forEach(volume -> wanted.computeIfAbsent(
                                    volume.name().orElseThrow(), _ -> new Wanted(volume, new TreeSet<>()))
                            .services()
                            .add(planned.after().name()));
        }
        if (wanted.isEmpty()) {
            return List.of();
        }
        var texts = new ArrayList<String>();
        makers(wanted.navigableKeySet()).forEach((name, tasks) -> {
            var use = Optional.ofNullable(wanted.get(name)).orElseThrow();
            var nodes = new TreeSet<String>();
            var differences = new TreeSet<String>();
            tasks.forEach((node, created) -> {
                var differs = use.volume().maker().differences(created.as().maker());
                if (!differs.isEmpty()) {
                    nodes.add(PlacementCheck.nodeName(after.nodes().get(node)));
                    differences.addAll(differs);
                }
            });
            if (!nodes.isEmpty()) {
                texts.add(optionConflicts(name, use.services(), nodes, differences));
            }
        });
        return texts;
    }

    private static String optionConflicts(
            String volume, SortedSet<String> services, SortedSet<String> nodes, SortedSet<String> differences) {
        return "volume " + volume + " already exists on " + list(nodes)
                + " with options that differ from the compose file (" + String.join(", ", differences)
                + "), and Docker does not update existing volumes. Rename the volume in the file, or recreate "
                + "it and lose its data: run stackctl service rm " + String.join(" ", services)
                + ", then stackctl volume rm --all " + volume + ", and deploy again";
    }

    /** The oldest known task that used a volume on a node, and how that task defined the volume. */
    private record FirstUse(Task task, MountSpec.Volume as) {}

    private SortedMap<String, SortedMap<NodeId, FirstUse>> makers(SortedSet<String> names) {
        var makers = new TreeMap<String, SortedMap<NodeId, FirstUse>>();
        var volumes = new TreeMap<SpecKey, List<MountSpec.Volume>>();
        draft.state().tasks().byService().forEach((_, tasks) -> {
            for (var task : tasks) {
                if (task.node().isEmpty() || task.status().container().isEmpty()) {
                    continue;
                }
                var used = volumes.computeIfAbsent(
                        task.spec(),
                        key -> named(draft.state().spec(key))
                                .filter(volume -> names.contains(volume.name().orElseThrow()))
                                .toList());
                for (var volume : used) {
                    makers.computeIfAbsent(volume.name().orElseThrow(), _ -> new TreeMap<>())
                            .merge(task.node().get(), new FirstUse(task, volume), VolumeWarnings::earlier);
                }
            }
        });
        return makers;
    }

    private static FirstUse earlier(FirstUse one, FirstUse other) {
        return one.task().born().compareTo(other.task().born()) <= 0 ? one : other;
    }

    /** Warns if a service stores data on a node's local disk but may be scheduled on other nodes. */
    private Optional<String> localDataWarning(PlannedService planned) {
        var volumes = Stream.concat(
                        named(planned.spec())
                                .filter(volume -> volume.onNodeDisk() && !volume.disposable())
                                .map(volume -> volume.name().orElseThrow()),
                        DataDirectory.of(planned.spec()).stream().map(DataDirectory::volume))
                .distinct()
                .toList();
        boolean moves = planned.spec().mode() instanceof Mode.Replicated(int replicas) && replicas > 0;
        if (volumes.isEmpty() || !moves || after.settings().waitsForVolumes()) {
            return Optional.empty();
        }
        var nodes = after.nodes()
                .values()
                .filter(node -> node.availability() != Node.Availability.DRAIN)
                .map(Node::id)
                .toList();
        int fitting = nodes.size() < 2
                ? nodes.size()
                : Capacity.onEach(after, planned.after().spec(), nodes).possible();
        if (fitting < 2) {
            return Optional.empty();
        }
        if (after.settings().locatesVolumes()) {
            return Optional.of(
                    "service " + planned.after().name() + " starts with empty volumes (" + String.join(", ", volumes)
                            + ") on another node if its node is lost or drained. To make it wait for its data, run: stackctl swarm update --volume-failover=false");
        }
        var where = TaskCounts.live(after, planned.after())
                .flatMap(task -> task.node().stream())
                .findFirst()
                .map(id -> PlacementCheck.nodeName(after.nodes().get(id)))
                .orElse("NAME");
        return Optional.of(
                "service " + planned.after().name() + " may run on " + fitting + " nodes, and each has its own local "
                        + (volumes.size() == 1 ? "volume " : "volumes ") + String.join(", ", volumes)
                        + ": a task that moves to another node will not find its data. Pin the service to one node with "
                        + "a placement constraint, such as node.hostname == " + where
                        + ", or use a volume driver for shared storage");
    }

    static String list(SortedSet<String> names) {
        int more = names.size() - NAMED;
        return names.stream().limit(NAMED).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
