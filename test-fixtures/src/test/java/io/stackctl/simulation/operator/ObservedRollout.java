package io.stackctl.simulation.operator;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.plan.StackPlan;
import io.stackctl.simulation.engine.Route;
import io.stackctl.simulation.invariant.WholePlanHappens;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What an accepted deploy or rollback announced, and what then happened until the cluster came to rest.
 *
 * @param converged whether the command reached {@code to}, instead of pausing or being undone
 * @param duration the time until the rollout ended
 * @param warnings the warnings of the running tasks at that time
 * @param served the routes that worked before the command
 * @param interrupted the routes that worked before the command and then lost a request, each with its first failure
 * @param unreachable the routes of {@code to} that do not work at the end
 * @param tasks the tasks that started, for comparison with the plan
 */
record ObservedRollout(
        boolean isRollback,
        ServiceSpec from,
        ServiceSpec to,
        StackPlan plan,
        ClusterState before,
        ClusterState after,
        boolean converged,
        Duration duration,
        List<String> warnings,
        Set<Route> served,
        Map<Route, String> interrupted,
        Set<Route> unreachable,
        WholePlanHappens tasks) {

    /** The running tasks of the edited service. */
    static List<Task> running(ClusterState state) {
        return service(state).stream()
                .flatMap(service -> state.tasks().of(service.id()).values())
                .filter(task -> task.phase() == Phase.RUNNING)
                .toList();
    }

    private static Optional<Service> service(ClusterState state) {
        return state.services()
                .values()
                .filter(service -> service.name().equals(EditScenario.SERVICE))
                .findFirst();
    }

    /** A deploy ignores the fields that a file cannot set, such as {@code forceUpdate}. */
    boolean changedNothing() {
        return converged
                && service(before).map(Service::version).equals(service(after).map(Service::version));
    }

    /** How many tasks ran both before and after the command. */
    long keptTasks() {
        var earlier = running(before).stream().map(Task::key).toList();
        return running(after).stream()
                .filter(task -> earlier.contains(task.key()))
                .count();
    }

    @Override
    public String toString() {
        return isRollback ? "the rollback" : "the deploy";
    }
}
