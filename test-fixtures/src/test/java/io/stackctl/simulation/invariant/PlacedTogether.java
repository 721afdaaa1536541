package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.project.Colocation;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.volume.VolumeScheduler;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A task that joins a namespace starts beside the owner's task, and does not outlive it. At rest, services that list each other
 * run on one node, unless a plan warns that they cannot. {@link DataStays} checks that no task leaves its data for that.
 */
public final class PlacedTogether implements Invariant {
    /** The owner's task at the moment when each joining task was allowed to run. */
    private final Map<TaskKey, TaskKey> joined = new TreeMap<>();

    @Override
    public void committed(World world, List<Change> changes) {
        for (var change : changes) {
            if (change instanceof Change.PutTask(var task) && started(task) && !joined.containsKey(task.key())) {
                for (var name : SharedNamespaces.owners(world.state.spec(task.spec()))) {
                    var owner = world.service(name).stream()
                            .flatMap(service ->
                                    world.state.tasks().of(service.id()).values())
                            .filter(other -> started(other) && other.node().equals(task.node()))
                            .filter(other -> other.phase().compareTo(Phase.STARTING) >= 0)
                            .findFirst();
                    Violation.unless(owner.isPresent(), "%s starts without a task of %s on its node", task, name);
                    joined.put(task.key(), owner.orElseThrow().key());
                }
            }
        }
    }

    @Override
    public void atTheEnd(World world) {
        joined.forEach((key, owner) -> world.state
                .tasks()
                .get(key)
                .filter(task -> started(task) && !world.down(task.node().orElseThrow()))
                .filter(task -> !world.state.spec(task.spec()).mode().job())
                .ifPresent(task -> Violation.unless(
                        world.state
                                .tasks()
                                .get(owner)
                                .filter(PlacedTogether::started)
                                .isPresent(),
                        "%s runs in the namespace of a task that has ended",
                        task)));
        if (world.state.nodes().values().allMatch(Node::takesNewTasks)) {
            world.state
                    .services()
                    .values()
                    .filter(service -> settled(world, service))
                    .forEach(service -> together(world, service));
        }
    }

    private static void together(World world, Service service) {
        var spec = world.state.spec(service);
        for (var name : Colocation.peers(spec)) {
            world.service(name)
                    .filter(peer -> settled(world, peer)
                            && Colocation.peers(world.state.spec(peer)).contains(spec.name()))
                    .ifPresent(peer -> {
                        var nodes = new TreeSet<NodeId>();
                        Stream.of(service, peer)
                                .flatMap(member ->
                                        world.state.tasks().of(member.id()).values())
                                .filter(PlacedTogether::started)
                                .forEach(task -> task.node().ifPresent(nodes::add));
                        Violation.unless(
                                nodes.size() < 2
                                        || new VolumeScheduler(world.state)
                                                .whyGroupCannotShareNode(world.state, spec)
                                                .isPresent(),
                                "%s and %s run on %s without a warning",
                                spec.name(),
                                name,
                                nodes);
                    });
        }
    }

    /** A task that has no room on the group's node waits with a reason, and its predecessor keeps running. */
    private static boolean settled(World world, Service service) {
        return !service.removing()
                && service.progress() instanceof Progress.Settled
                && world.state.spec(service).mode() instanceof Mode.Replicated
                && world.state
                        .tasks()
                        .of(service.id())
                        .values()
                        .noneMatch(task -> task.occupiesSlot()
                                && task.alive()
                                && task.blockedMessage().isPresent());
    }

    private static boolean started(Task task) {
        return task.alive() && task.shouldRun() && task.desired() != Desired.READY;
    }
}
