package io.stackctl.node.agent.task;

import io.stackctl.cluster.Table;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.TaskAssignment;
import io.stackctl.wire.retry.Deadline;
import java.util.Optional;

/*
 * Managers stop a task once every node has removed it from DNS and load balancing, but they do not wait for a
 * disconnected node, which keeps its last state. After reconnecting, that node may be told to stop a task to which it
 * still routes connections.
 */
/** Tracks which tasks this node's DNS and published ports still route to, and which therefore cannot be stopped yet. */
public final class LocalRoutingTracker {
    private Optional<DesiredNodeState> applied = Optional.empty();

    /**
     * Records the state that is applied to DNS and load balancing, or that was applied when the previous daemon
     * stopped.
     */
    public synchronized void update(DesiredNodeState nodeState) {
        applied = Optional.of(nodeState);
        notifyAll();
    }

    /** Blocks until this node routes no new connections to the task, or a timeout passes. */
    synchronized void awaitUnrouted(TaskAssignment task) throws InterruptedException {
        var _ = Deadline.after(AgentLimits.LOCAL_DRAIN_TIMEOUT).await(this, () -> !routesTo(task));
    }

    /** Blocks until the published ports of a stopped task are released or left to other tasks, or a timeout passes. */
    synchronized void awaitPortsReleased(TaskAssignment task) throws InterruptedException {
        var _ = Deadline.after(AgentLimits.PORT_RELEASE_TIMEOUT)
                .await(
                        this,
                        () -> applied.filter(nodeState -> holdsPortsFor(nodeState, task))
                                .isEmpty());
    }

    static boolean holdsPortsFor(DesiredNodeState nodeState, TaskAssignment task) {
        return isBackend(nodeState, task)
                || nodeState.frontends().stream()
                        .filter(frontend -> frontend.service().equals(task.key().service()))
                        .anyMatch(frontend -> frontend.backends().isEmpty());
    }

    private boolean routesTo(TaskAssignment task) {
        return applied.filter(nodeState -> isBackend(nodeState, task)
                        || task.addresses().stream().anyMatch(address -> resolvesTo(nodeState, address)))
                .isPresent();
    }

    private static boolean isBackend(DesiredNodeState nodeState, TaskAssignment task) {
        return nodeState.frontends().stream()
                .flatMap(frontend -> frontend.backends().stream())
                .anyMatch(backend -> backend.task().equals(task.key()));
    }

    private static boolean resolvesTo(DesiredNodeState nodeState, TaskAddress task) {
        boolean byServiceAddress = nodeState
                .services()
                .getOrDefault(task.network(), Table.empty())
                .values()
                .anyMatch(tasks -> tasks.contains(task.address()));
        return byServiceAddress
                || Optional.ofNullable(nodeState.zones().get(task.network())).stream()
                        .flatMap(zone -> zone.names().values().stream())
                        .anyMatch(tasks -> tasks.contains(task.address()));
    }
}
