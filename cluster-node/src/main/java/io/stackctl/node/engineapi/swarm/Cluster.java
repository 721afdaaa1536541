package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.view.NetworkAssignment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The API's view of the daemon. A call that this node cannot serve fails with Docker's message. */
public interface Cluster {
    LocalNode self() throws InterruptedException;

    /** Returns a state that includes every write acknowledged before this call. */
    ClusterState state() throws ApiException, InterruptedException;

    /**
     * Waits for a newer state or for the timeout, and returns the latest state. Returns empty if this node is no longer
     * a manager.
     */
    Optional<ClusterState> awaitAfter(ClusterState seen, Duration timeout) throws InterruptedException;

    Managers managers() throws ApiException, InterruptedException;

    /**
     * Returns this manager's state even without quorum, in which case it may be outdated. Returns empty on other nodes.
     *
     * @param wait how long to wait for a quorum to confirm the state; zero for not at all
     */
    Optional<ClusterState> lastKnown(Duration wait) throws InterruptedException;

    /** Returns the networks that should exist on this node, as last received from a manager. */
    List<NetworkAssignment> assignedNetworks();

    /** Returns the runners of this node's tasks, including those that have ended. */
    List<TaskRunner> taskRunners();

    /**
     * Fails as {@link #state} does on a worker or without a leader. A write needs no other check, because the leader
     * validates it.
     */
    void requireLeader() throws ApiException, InterruptedException;
}
