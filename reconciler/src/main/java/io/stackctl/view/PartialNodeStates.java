package io.stackctl.view;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Workload;
import java.util.ArrayList;
import java.util.SortedSet;

/**
 * Builds desired node states without the parts (assignments, DNS names, addresses, published ports) that cannot be
 * computed.
 */
public final class PartialNodeStates {
    private PartialNodeStates() {}

    /**
     * Returns the cluster state without any assignments, DNS names, addresses or published ports. An agent that
     * received this would remove all its containers.
     */
    public static DesiredNodeStates withoutViews(ClusterState state) {
        var empty = DesiredNodeStates.of(ClusterState.EMPTY);
        return new DesiredNodeStates(state, empty.byNode(), empty.names(), empty.frontends(), empty.common());
    }

    /** Keeps the tasks of the skipped workloads assigned, but omits their DNS names, addresses and published ports. */
    public static DesiredNodeStates without(ClusterState state, SortedSet<Workload> skipped, ViewGuard guard) {
        var remaining = state;
        var tasks = new ArrayList<Task>();
        for (var service : state.services()) {
            if (skipped.contains(Workload.of(service))) {
                remaining = remaining.with(new Change.RemoveService(service.id()));
                state.tasks().of(service.id()).forEach((_, task) -> tasks.add(task));
            }
        }
        var partial = DesiredNodeStates.of(
                remaining.with(tasks.stream()
                        .<Change>map(task -> new Change.RemoveTask(task.key()))
                        .toList()),
                guard);
        var byNode = partial.byNode();
        for (var task : tasks) {
            byNode = GuardedViews.withAssignment(guard, byNode, state, task);
        }
        return new DesiredNodeStates(state, byNode, partial.names(), partial.frontends(), partial.common());
    }
}
