package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import java.time.Duration;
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
    Optional<ClusterState> after(ClusterState seen, Duration limit) throws InterruptedException;

    Managers managers() throws ApiException, InterruptedException;
}
