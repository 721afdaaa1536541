package io.stackctl.node.engineapi.calls;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.engineapi.swarm.ApiException;
import io.stackctl.node.engineapi.swarm.Cluster;
import io.stackctl.node.engineapi.swarm.LocalNode;
import io.stackctl.node.engineapi.swarm.Managers;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.ListNodesRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reads the cluster state from this node's daemon, and the managers' reachability from the leader. */
public final class ControlCluster implements Cluster {
    private static final String NO_CLUSTER =
            "This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to connect this node to swarm"
                    + " and try again.";
    private static final String WORKER =
            "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run this"
                    + " command on a manager node or promote the current node to a manager.";
    private static final String LOCKED = "Swarm is encrypted and needs to be unlocked before it can be used. Please use"
            + " \"docker swarm unlock\" to unlock it.";
    private static final String NO_LEADER =
            "rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online."
                    + " Make sure more than half of the managers are online.";
    private static final int TIMEOUT_SECONDS = 10;

    private final DaemonState daemon;
    private final Channel control;

    public ControlCluster(DaemonState daemon, Channel control) {
        this.daemon = daemon;
        this.control = control;
    }

    @Override
    public LocalNode self() throws InterruptedException {
        return daemon.self();
    }

    private void requireManager() throws ApiException, InterruptedException {
        var node = daemon.self();
        switch (node.state()) {
            case INACTIVE -> throw new ApiException(503, NO_CLUSTER);
            case LOCKED -> throw new ApiException(503, LOCKED);
            case ACTIVE -> {
                if (!node.manager()) {
                    throw new ApiException(503, WORKER);
                }
            }
        }
    }

    @Override
    public ClusterState state() throws ApiException, InterruptedException {
        requireManager();
        try {
            return daemon.freshState();
        } catch (StatusException noQuorum) {
            throw new ApiException(500, NO_LEADER);
        }
    }

    @Override
    public Optional<ClusterState> awaitAfter(ClusterState seen, Duration timeout) throws InterruptedException {
        return daemon.awaitAfter(seen.revision(), timeout);
    }

    @Override
    public Managers managers() throws ApiException {
        try {
            var nodes = ControlGrpc.newBlockingStub(control)
                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .listNodes(ListNodesRequest.getDefaultInstance());
            return new Managers(nodes.getLeader(), nodes.getSilentList());
        } catch (StatusRuntimeException refused) {
            throw Refusals.of(refused);
        }
    }

    @Override
    public Optional<ClusterState> lastKnown(Duration wait) throws InterruptedException {
        return daemon.lastKnown(wait);
    }

    @Override
    public List<NetworkAssignment> assignedNetworks() {
        return daemon.assignedNetworks();
    }

    @Override
    public List<TaskRunner> taskRunners() {
        return daemon.taskRunners();
    }

    @Override
    public void requireLeader() throws ApiException, InterruptedException {
        requireManager();
        if (!daemon.knowsLeader()) {
            // Waits for an election.
            var _ = state();
        }
    }
}
