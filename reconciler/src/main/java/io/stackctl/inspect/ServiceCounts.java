package io.stackctl.inspect;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Mode;
import java.util.Collection;
import java.util.List;

/**
 * The actual and desired task counts of a service.
 *
 * @param running the running tasks on nodes that are up
 * @param wanted the tasks that should be running now; for a job, the remaining tasks up to its concurrency limit
 * @param completed the completed tasks of the current spec; 0 for services that are not jobs
 */
public record ServiceCounts(long running, long wanted, long completed) {
    /** Counts a service's tasks. A stopped service has no desired tasks. */
    public static ServiceCounts of(Service service, Mode mode, List<Task> tasks, Collection<NodeId> down) {
        var counts = of(mode, service.version(), tasks, down);
        return service.stopped() ? new ServiceCounts(counts.running, 0, counts.completed) : counts;
    }

    /** {@code version} is the current spec version, and {@code down} lists the nodes whose tasks are unreachable. */
    public static ServiceCounts of(Mode mode, SpecVersion version, List<Task> tasks, Collection<NodeId> down) {
        long running = tasks.stream()
                .filter(task -> task.phase() == Phase.RUNNING
                        && !task.status().processExited()
                        && !task.status().unhealthy()
                        && task.node().filter(down::contains).isEmpty())
                .count();
        long staying =
                tasks.stream().filter(Task::occupiesSlot).filter(Task::alive).count();
        long completed = tasks.stream()
                .filter(task -> task.phase() == Phase.COMPLETE && task.version().equals(version))
                .count();
        return switch (mode) {
            case Mode.Replicated(int replicas) -> new ServiceCounts(running, replicas, 0);
            case Mode.Global _ -> new ServiceCounts(running, staying, 0);
            case Mode.ReplicatedJob(int concurrent, int completions) ->
                new ServiceCounts(running, Math.max(0, Math.min(concurrent, completions - completed)), completed);
            case Mode.GlobalJob _ -> new ServiceCounts(running, staying, completed);
        };
    }
}
