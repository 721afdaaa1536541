package io.stackctl.report;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.inspect.ServiceCounts;
import io.stackctl.spec.Mode;
import java.util.List;
import java.util.function.Predicate;

/**
 * The replica count of a service, as every view shows it. The numbers come from {@link ServiceCounts}, which the
 * metrics and the Docker API report too.
 *
 * @param running the running tasks on nodes that are up, whichever spec they run
 * @param desired the tasks that should be running now
 * @param updated how many of the running tasks have the service's current spec
 * @param completed the completed tasks of a job's current run; 0 for other services
 * @param completions the tasks that a job must complete; 0 for other services
 */
public record Replicas(long running, long desired, long updated, long completed, long completions) {
    /**
     * Counts the replicas when the tasks' specs are not available. Scaling increments a service's version without
     * replacing its tasks, so a task with an earlier version counts as outdated only during an unfinished rollout.
     */
    public static Replicas of(ServiceState service, List<Node> nodes) {
        var progress = service.service().progress();
        boolean finished = progress instanceof Progress.Settled || progress instanceof Progress.RolledBack;
        return of(
                service,
                nodes,
                task -> finished || task.version().equals(service.service().version()));
    }

    /** {@code isUpdated} selects the tasks that already match the current spec. */
    public static Replicas of(ServiceState service, List<Node> nodes, Predicate<Task> isUpdated) {
        var down = nodes.stream()
                .filter(node -> node.status().state() == Node.State.DOWN)
                .map(Node::id)
                .toList();
        var mode = service.spec().mode();
        var all = ServiceCounts.of(service.service(), mode, service.tasks(), down);
        var current = service.tasks().stream().filter(isUpdated).toList();
        long completions = switch (mode) {
            case Mode.Replicated _, Mode.Global _ -> 0;
            case Mode.ReplicatedJob job -> job.completions();
            case Mode.GlobalJob _ -> all.wanted() + all.completed();
        };
        long updated = ServiceCounts.of(service.service(), mode, current, down).running();
        return new Replicas(all.running(), all.wanted(), updated, all.completed(), completions);
    }

    /** The running tasks that still have an earlier spec. */
    public long outdated() {
        return running - updated;
    }

    /** Running and desired tasks, such as {@code 2/3}. */
    public String ratio() {
        return running + "/" + desired;
    }

    /** A job's completed and required tasks, such as {@code 2/5}. */
    public String completedRatio() {
        return completed + "/" + completions;
    }
}
