package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.ServiceFile;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A slot never starts on a node without its data, except after {@code volume forget}, with failover, or with a
 * disposable volume. It keeps its own model of the nodes' disks, and does not read the cluster's volume records.
 */
public final class DataStays implements Invariant {
    /** For each volume, the number of the data set on each node. */
    private final Map<String, Map<NodeId, Integer>> disks = new TreeMap<>();

    /** For each volume, the data set that each replica, such as {@code a_db.1}, last used. */
    private final Map<String, Map<String, Integer>> used = new TreeMap<>();

    private final Set<TaskKey> placed = new TreeSet<>();

    /** Volumes with copies in use that {@link #used} no longer lists. */
    private final Set<String> partlyKnown = new TreeSet<>();

    /** The node of each volume that had data before the cluster knew it, until a task is placed with it. */
    private final Map<String, NodeId> preexisting = new TreeMap<>();

    private final Map<String, Integer> restores = new TreeMap<>();

    private boolean failover;
    private boolean everFailedOver;
    private int dataSets;

    public void failover(boolean enabled) {
        failover = enabled;
        // With failover the model does not know which copy is in use until a task is placed again.
        if (enabled) {
            used.clear();
        }
        everFailedOver |= enabled;
        preexisting.clear();
    }

    public void created(String volume, NodeId node) {
        preexisting.put(volume, node);
    }

    /** The simulated request did not ask every node for its volumes. */
    public void unsurveyed() {
        preexisting.clear();
    }

    public void forgotten(String volume) {
        preexisting.remove(volume);
        used(volume).clear();
        partlyKnown.add(volume);
    }

    /** The data was copied, which is only safe while nothing runs with it. */
    public void moved(World world, String volume, NodeId from, NodeId to) {
        for (var task : world.tasks()) {
            boolean runs = task.phase() == Phase.RUNNING && task.node().equals(Optional.of(from));
            Violation.unless(
                    !runs
                            || volumes(world.state.spec(task.spec()), task.slot())
                                    .noneMatch(mount -> name(mount).equals(volume)),
                    "volume %s was copied while %s used it",
                    volume,
                    task);
        }
        preexisting.remove(volume);
        disk(volume).put(to, data(volume, from));
        disk(volume).put(from, ++dataSets);
    }

    /** A backup of that data set was swapped in. It must be the replica's own, unless the operator has given data up. */
    public void restored(String volume, NodeId from, NodeId to, int dataSet) {
        restores.merge(volume, 1, Integer::sum);
        preexisting.remove(volume);
        if (wasGivenUp(volume)) {
            used(volume).clear();
        }
        disk(volume).put(from, ++dataSets);
        disk(volume).put(to, dataSet);
    }

    @Override
    public void committed(World world, List<Change> changes) {
        for (var change : changes) {
            if (change instanceof Change.PutTask(var task)
                    && task.node().isPresent()
                    && task.alive()
                    && placed.add(task.key())) {
                check(world, task);
            }
        }
    }

    @Override
    public void beforeStart(World world, NodeId node, TaskKey task) {
        world.state
                .tasks()
                .get(task)
                .filter(found -> found.occupiesSlot()
                        && RunOnce.source(world.state.spec(found.spec())).isEmpty())
                .ifPresent(found -> check(world, found));
    }

    private void check(World world, Task task) {
        var spec = world.state.spec(task.spec());
        if (failover || spec.mode().onEachNode()) {
            volumes(spec, task.slot()).map(DataStays::name).forEach(preexisting::remove);
            return;
        }
        var source = RunOnce.source(spec);
        if (source.filter(name -> world.state
                        .specs()
                        .values()
                        .anyMatch(other ->
                                other.name().equals(name) && other.mode().onEachNode()))
                .isPresent()) {
            // The pre-deploy command of a new global service may run on any of its nodes.
            volumes(spec, task.slot()).map(DataStays::name).forEach(preexisting::remove);
        }
        if (source.flatMap(world::service)
                .filter(service -> world.state.spec(service).mode().onEachNode())
                .isPresent()) {
            return;
        }
        volumes(spec, task.slot()).filter(mount -> !mount.disposable()).forEach(mount -> {
            var volume = name(mount);
            var home = preexisting.remove(volume);
            Violation.unless(
                    home == null || task.node().equals(Optional.of(home)),
                    "%s ignores the existing volume %s",
                    task,
                    volume);
            int found = data(volume, task.node().orElseThrow());
            var replica = spec.name() + "." + task.slot().suffix();
            boolean once = source.isPresent() || spec.mode().job();
            var own = once ? null : used(volume).get(replica);
            if (own != null) {
                Violation.unless(own == found, "%s starts without its data in %s: %s", replica, volume, task);
            } else if (once && volumes(spec, task.slot()).count() == 1) {
                Violation.unless(
                        used(volume).isEmpty()
                                || used(volume).containsValue(found)
                                || everFailedOver
                                || partlyKnown.contains(volume),
                        "%s runs beside the data in %s: %s",
                        replica,
                        volume,
                        task);
            }
            if (!once && !mount.readOnly()) {
                used(volume).put(replica, found);
            }
        });
    }

    /** Whether tasks may have left a copy of the volume behind on the operator's request. */
    public boolean wasGivenUp(String volume) {
        return everFailedOver || partlyKnown.contains(volume);
    }

    /** How often the volume has been set back to earlier data. */
    public int restores(String volume) {
        return restores.getOrDefault(volume, 0);
    }

    /** The number of the data set in the node's copy of the volume. */
    public int data(String volume, NodeId node) {
        return disk(volume).computeIfAbsent(node, _ -> ++dataSets);
    }

    private Map<NodeId, Integer> disk(String volume) {
        return disks.computeIfAbsent(volume, _ -> new TreeMap<>());
    }

    private Map<String, Integer> used(String volume) {
        return used.computeIfAbsent(volume, _ -> new TreeMap<>());
    }

    /** The slot's volumes that outlive a task, under the names that the agent gives to the engine. */
    public static Stream<MountSpec.Volume> volumes(ServiceSpec spec, Slot slot) {
        return volumes(spec)
                .map(mount -> new MountSpec.Volume(
                        mount.name().map(name -> name.replace("{{.Task.Slot}}", slot.suffix())),
                        mount.target(),
                        mount.readOnly(),
                        mount.noCopy(),
                        mount.subpath(),
                        mount.labels(),
                        mount.driver()));
    }

    public static Stream<MountSpec.Volume> volumes(ServiceSpec spec) {
        // The model treats a stack's one data directory, /srv/STACK, as the volume that records its location.
        return AnonymousVolumes.mounts(spec).stream()
                .filter(mount -> !(mount instanceof MountSpec.Volume volume
                        && volume.name().isEmpty()))
                .map(mount -> mount instanceof MountSpec.Bind bind
                        ? new MountSpec.Volume(
                                Optional.of(
                                        bind.source().substring("/srv/".length()) + "_" + ServiceFile.DATA_DIRECTORY),
                                bind.target(),
                                bind.readOnly(),
                                false,
                                Optional.empty(),
                                Immutable.emptyMap(),
                                Optional.empty())
                        : (MountSpec.Volume) mount);
    }

    private static String name(MountSpec.Volume volume) {
        return volume.name().orElseThrow();
    }
}
