package io.stackctl.node.engineapi.calls;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.engineapi.swarm.LocalNode;
import io.stackctl.view.NetworkAssignment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The daemon's own view of its node and the cluster. */
public interface DaemonState {
    /** Returns the local node, waiting if the daemon is still starting. */
    LocalNode self() throws InterruptedException;

    /**
     * Returns a state that includes every write acknowledged before this call.
     *
     * @throws StatusException if this node is no longer a manager, or no quorum responds
     */
    ClusterState freshState() throws StatusException, InterruptedException;

    /**
     * Waits for a revision after {@code seen} or for the timeout. Returns empty if this node is no longer a manager.
     */
    Optional<ClusterState> awaitAfter(Revision seen, Duration timeout) throws InterruptedException;

    /** Like {@link #freshState}, but falls back to the last known state after {@code wait}. Empty unless this is a manager. */
    Optional<ClusterState> lastKnown(Duration wait) throws InterruptedException;

    /** Returns the networks in this node's desired state. */
    List<NetworkAssignment> assignedNetworks();

    List<TaskRunner> taskRunners();

    /** Whether this node is a manager that currently knows a leader. Contacts no other node. */
    boolean knowsLeader();
}
