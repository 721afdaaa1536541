package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.TaskAssignment;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/*
 * Runners and the data plane receive a desired state at the same time, and either may be faster. The desired state that
 * lets a task run is the first one guaranteed to route to the task's dependencies, so it must be applied before the
 * task starts. Only the node can enforce this order: the managers do not wait for a node that is out of sync, and allow
 * some tasks to run before they schedule them.
 */
/**
 * Tracks for which tasks this node's DNS and load balancing are ready, so that a task's first DNS query and first
 * connection succeed. Thread-safe.
 */
public final class NetworkReadiness {
    private boolean blocksTasks;
    private Map<TaskKey, TaskAssignment> tasks = Map.of();
    private Set<NetworkId> networks = Set.of();

    /**
     * Makes tasks wait for {@link #applied}. Without this call tasks do not wait, which suits a {@code Worker} that has
     * no data plane.
     */
    public synchronized void blockTasksUntilApplied() {
        blocksTasks = true;
    }

    /**
     * Records that the state was applied to DNS and load balancing. {@code existing} holds the networks whose bridges
     * existed before it was applied.
     */
    public synchronized void applied(DesiredNodeState nodeState, Set<NetworkId> existing) {
        tasks = nodeState.tasks();
        networks = existing;
        notifyAll();
    }

    /** Returns whether the task may start, after waiting at most {@code timeout} for that. */
    synchronized boolean await(TaskAssignment task, Duration timeout) throws InterruptedException {
        return Deadline.after(timeout).await(this, () -> isReady(task));
    }

    private boolean isReady(TaskAssignment task) {
        if (!blocksTasks
                || (task.addresses().isEmpty()
                        && SharedNamespaces.of(task.spec()).isEmpty())) {
            return true;
        }
        var applied = tasks.get(task.key());
        return applied != null
                && applied.desired() != Desired.READY
                && task.addresses().stream().allMatch(address -> networks.contains(address.network()));
    }
}
