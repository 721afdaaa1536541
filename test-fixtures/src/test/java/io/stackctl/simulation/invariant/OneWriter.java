package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.TaskKey;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.StackFile;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Two services never write one volume on one node at the same time, unless the operator asked for both. */
public final class OneWriter implements Invariant {
    private record Writer(NodeId node, Slot slot, ServiceSpec spec) {}

    private record Pair(String volume, String service, String other) {}

    private final Map<TaskKey, Writer> processes = new TreeMap<>();
    private final Set<Pair> allowed = new HashSet<>();

    /** Without {@code prune}, the file adds to the services that exist, but a rename is still no request for both. */
    public void deployed(ClusterState before, StackFile file, boolean prune) {
        var specs = file.spec().services();
        allow(specs, specs, (_, _) -> true);
        for (var spec : specs) {
            for (var other : prune ? List.<ServiceSpec>of() : leftovers(before, file)) {
                boolean job = spec.mode().job() || other.mode().job();
                allow(
                        List.of(spec),
                        List.of(other),
                        (one, two) -> job || !one.target().equals(two.target()));
            }
        }
    }

    /** Requests for single services carry no file, so each is a request to join the services that exist. */
    public void requested(ClusterState state, List<ServiceSpec> specs) {
        allow(specs, Stream.concat(specs.stream(), state.specs().values()).toList(), (_, _) -> true);
    }

    private static List<ServiceSpec> leftovers(ClusterState state, StackFile file) {
        return state.services()
                .values()
                .filter(service -> !service.removing() && !file.byFullName().containsKey(service.name()))
                .map(state::spec)
                .toList();
    }

    private void allow(List<ServiceSpec> specs, List<ServiceSpec> others, BiPredicate<MountSpec, MountSpec> condition) {
        for (var spec : specs) {
            for (var other : others) {
                written(spec)
                        .forEach(mount -> written(other)
                                .filter(same -> same.name().equals(mount.name()) && condition.test(mount, same))
                                .filter(_ -> !spec.name().equals(other.name()))
                                .forEach(_ -> {
                                    allowed.add(new Pair(mount.name().orElseThrow(), spec.name(), other.name()));
                                    allowed.add(new Pair(mount.name().orElseThrow(), other.name(), spec.name()));
                                }));
            }
        }
    }

    @Override
    public void beforeStart(World world, NodeId node, TaskKey key) {
        var agent = world.agents.get(node);
        if (agent == null) {
            return; // The cluster does not wait for a node that was removed.
        }
        var view = agent.view;
        view.tasks()
                .get(key)
                .map(task -> new Writer(node, task.slot(), view.spec(task.spec())))
                .filter(writer -> written(writer.spec()).findAny().isPresent())
                .ifPresent(writer -> started(world, key, writer));
    }

    private void started(World world, TaskKey key, Writer writer) {
        processes.entrySet().removeIf(entry -> !isRunning(world, entry.getKey(), entry.getValue()));
        processes.forEach((otherKey, other) -> {
            if (other.node().equals(writer.node()) && !otherKey.service().equals(key.service())) {
                check(writer.spec(), other.spec(), writer.slot().equals(other.slot()));
            }
        });
        processes.put(key, writer);
    }

    private void check(ServiceSpec spec, ServiceSpec other, boolean sameSlot) {
        if (runsBeside(spec) || runsBeside(other)) {
            return;
        }
        written(spec)
                .map(mount -> mount.name().orElseThrow())
                .filter(volume -> sameSlot || !volume.contains("{{.Task.Slot}}"))
                .filter(volume -> written(other)
                        .anyMatch(mount -> mount.name().orElseThrow().equals(volume)))
                .forEach(volume -> Violation.unless(
                        allowed.contains(new Pair(volume, spec.name(), other.name())),
                        "two writers: %s starts on %s while %s runs",
                        spec.name(),
                        volume,
                        other.name()));
    }

    private static boolean runsBeside(ServiceSpec spec) {
        return RunOnce.source(spec).isPresent() || spec.update().order() == Rollout.Order.START_FIRST;
    }

    private static boolean isRunning(World world, TaskKey key, Writer process) {
        var agent = world.agents.get(process.node());
        var container = agent == null ? null : agent.containers.get(key);
        return container != null && container.live();
    }

    /** The cluster does not wait for a lost node. When one returns, a real agent stops its stale tasks first. */
    @Override
    public void afterCommit(World world) {
        processes.values().removeIf(process -> world.down(process.node()));
    }

    private static Stream<MountSpec.Volume> written(ServiceSpec spec) {
        return DataStays.volumes(spec).filter(mount -> !mount.readOnly());
    }
}
