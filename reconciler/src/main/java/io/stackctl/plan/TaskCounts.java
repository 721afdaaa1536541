package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.util.stream.Stream;

/** Counts the actual and desired tasks of a service. */
public final class TaskCounts {
    private TaskCounts() {}

    /** The number of concurrent tasks that the spec requires on the current nodes. */
    public static int wanted(ClusterState state, ServiceSpec spec) {
        return switch (spec.mode()) {
            case Mode.Replicated(int replicas) -> replicas;
            case Mode.ReplicatedJob(int concurrent, int completions) -> Math.min(concurrent, completions);
            case Mode.Global _, Mode.GlobalJob _ -> (int) nodes(state, spec).count();
        };
    }

    /** The desired number of tasks, which is zero for a stopped service. */
    static int wanted(ClusterState state, Service service, ServiceSpec spec) {
        return service.stopped() ? 0 : wanted(state, spec);
    }

    /** The nodes that each get a task of a global service. */
    static Stream<Node> nodes(ClusterState state, ServiceSpec spec) {
        return state.nodes()
                .values()
                .filter(Node::keepsTasks)
                .filter(node -> Constraints.match(spec.placement().constraints(), node));
    }

    /** The tasks that are running or meant to run in the slots that the service keeps. */
    static Stream<Task> live(ClusterState state, Service service) {
        return live(state, service, state.spec(service));
    }

    /** The live tasks that the service would keep under the given spec. */
    static Stream<Task> live(ClusterState state, Service service, ServiceSpec spec) {
        var slots = Slots.of(service, spec, SlotTasks.all(state.tasks().of(service.id())), state.nodes());
        return slots.kept().stream()
                .flatMap(slotTasks -> slotTasks.tasks().stream())
                .filter(task -> task.alive() && task.shouldRun());
    }
}
