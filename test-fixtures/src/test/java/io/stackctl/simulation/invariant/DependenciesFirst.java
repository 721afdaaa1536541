package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.Fault;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A service's first task starts only when all its dependencies that should have tasks are up. */
final class DependenciesFirst implements Invariant {
    private final Set<ServiceId> started = new HashSet<>();
    private ClusterState before = ClusterState.EMPTY;

    @Override
    public void committed(World world, List<Change> changes) {
        for (var change : changes) {
            if (change instanceof Change.PutTask(var task)) {
                written(world, task);
            }
        }
        before = world.state;
    }

    private void written(World world, Task task) {
        var service = world.state.services().get(task.service());
        boolean runs = task.desired() == Desired.RUNNING || task.desired() == Desired.COMPLETE;
        if (!runs && task.node().isPresent() && task.waiting().isPresent()) {
            world.coverage.hit(Fault.WAITED_FOR_ANOTHER);
        }
        if (runs && service.isPresent() && started.add(task.service())) {
            // Uses the current spec: the dependencies of older versions no longer apply.
            world.state
                    .spec(service.get())
                    .dependencies()
                    .ifPresent(
                            all -> all.on().forEach((name, condition) -> check(world, service.get(), name, condition)));
        }
    }

    /** The dependency must have been up before this transaction, come up in it, or not exist. */
    private void check(World world, Service service, String shortName, Condition condition) {
        var name = Requests.STACK_NAME + "_" + shortName;
        boolean met = isUp(world.state, service, name, condition).orElse(true)
                || isUp(before, service, name, condition).orElse(false)
                || dependsOn(world.state, name, service.name(), new HashSet<>());
        Violation.unless(met, "%s starts before %s is %s", service.name(), name, condition);
    }

    /** Dependencies that form a cycle are not waited for. */
    private static boolean dependsOn(ClusterState state, String from, String to, Set<String> seen) {
        if (from.equals(to) || !seen.add(from)) {
            return from.equals(to);
        }
        for (var service : state.services()) {
            var next = state.spec(service).dependencies();
            if (service.name().equals(from) && next.isPresent()) {
                for (var shortName : next.get().on().keySet()) {
                    if (dependsOn(state, Requests.STACK_NAME + "_" + shortName, to, seen)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /**
     * Returns empty if the service does not exist or should have no tasks. Only services of the same stack count,
     * because a stack that is being removed may have services with the same names.
     */
    private static Optional<Boolean> isUp(ClusterState state, Service service, String name, Condition condition) {
        for (var other : state.services()) {
            boolean named = other.name().equals(name) && other.stack().equals(service.stack());
            if (named && !other.removing() && wanted(state, other)) {
                boolean up = false;
                for (var task : state.tasks().of(other.id())) {
                    up |= up(state, other, task, condition);
                }
                return Optional.of(up);
            }
        }
        return Optional.empty();
    }

    /** Returns whether the service should have tasks now. A global service also needs an eligible node. */
    private static boolean wanted(ClusterState state, Service service) {
        var mode = state.spec(service).mode();
        boolean none = service.stopped()
                || state.spec(service).schedule().isPresent()
                || (mode instanceof Mode.Replicated(int replicas) && replicas == 0);
        boolean nowhere = mode.onEachNode() && !staying(state, service);
        return !none && !nowhere;
    }

    private static boolean staying(ClusterState state, Service service) {
        for (var task : state.tasks().of(service.id())) {
            if (task.occupiesSlot()) {
                return true;
            }
        }
        return false;
    }

    private static boolean up(ClusterState state, Service service, Task task, Condition condition) {
        boolean done = task.phase() == Phase.COMPLETE;
        return switch (condition) {
            case STARTED ->
                done
                        || task.phase() == Phase.STARTING
                        || task.phase() == Phase.RUNNING
                        || task.status().runningSince().isPresent();
            case HEALTHY -> done || (task.phase() == Phase.RUNNING && task.serving() instanceof Serving.InRotation);
            // The completion of an older version does not count for the current one.
            case COMPLETED -> done && state.spec(service).keepsTasksOf(state.spec(task.spec()));
        };
    }
}
