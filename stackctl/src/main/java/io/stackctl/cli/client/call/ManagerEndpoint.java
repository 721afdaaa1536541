package io.stackctl.cli.client.call;

import io.grpc.ManagedChannel;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.DaemonLink;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusRequest;
import io.stackctl.wire.proto.DescribeClusterRequest;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.NodeMessage;
import io.stackctl.wire.proto.NodeRoleMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** One address of a manager, with its connection once that is open, and the calls that check it. */
final class ManagerEndpoint implements AutoCloseable {
    private final HostAddress address;
    private final Dialer dialer;
    private Optional<DaemonLink> link = Optional.empty();
    private boolean closed;

    interface Dialer {
        DaemonLink dial() throws ClusterException, InterruptedException;
    }

    /** The managers according to the node with the ID {@code self}. */
    record Members(String self, List<NodeMessage> managers) {}

    ManagerEndpoint(HostAddress address, Dialer dialer) {
        this.address = address;
        this.dialer = dialer;
    }

    /** Connects, unless the existing connection still works. Other calls may be using that connection. */
    void connect() throws ClusterException, InterruptedException {
        if (isConnected() && !isBroken()) {
            return;
        }
        replace(Optional.empty());
        replace(Optional.of(dialer.dial()));
    }

    private synchronized boolean isConnected() {
        return link.isPresent();
    }

    private boolean isBroken() {
        try {
            var _ = members(Limits.CALL_TIMEOUT);
            return false;
        } catch (ClusterException failure) {
            return failure.reason() == Reason.TRY_AGAIN || failure.reason() == Reason.TIMEOUT;
        }
    }

    private synchronized void replace(Optional<DaemonLink> next) {
        link.ifPresent(DaemonLink::close);
        link = next;
        if (closed) {
            next.ifPresent(DaemonLink::close);
        }
    }

    synchronized ManagedChannel channel() throws ClusterException {
        return link.orElseThrow(() -> new ClusterException(Reason.TRY_AGAIN, "lost the connection to " + address))
                .channel();
    }

    /** Needs no quorum. */
    Members members(Duration timeout) throws ClusterException {
        var stale = new StaleReads(_ -> {});
        var control = control(timeout).withInterceptors(stale);
        var reply = Calls.once(() -> control.listNodes(
                ListNodesRequest.newBuilder().setManagersOnly(true).build()));
        return new Members(
                stale.manager(),
                reply.getNodesList().stream()
                        .filter(node -> node.getRole() == NodeRoleMessage.NODE_ROLE_MANAGER)
                        .toList());
    }

    /** Returns the cluster's ID if the manager reaches a quorum promptly. */
    Optional<String> confirmedCluster() {
        try {
            return Optional.of(cluster(control(Limits.QUORUM_TIMEOUT)));
        } catch (ClusterException _) {
            return Optional.empty();
        }
    }

    /** Returns the cluster's ID without a quorum, or an empty string if the node is in no cluster. */
    String cluster() throws ClusterException {
        try {
            return cluster(control(Limits.CALL_TIMEOUT).withInterceptors(new StaleReads(_ -> {})));
        } catch (ClusterException notAManager) {
            // Every node serves this call, but it waits for the Docker Engine.
            var daemon = DaemonGrpc.newBlockingStub(channel())
                    .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return Calls.once(() -> daemon.status(DaemonStatusRequest.getDefaultInstance()))
                    .getClusterId();
        }
    }

    private static String cluster(ControlGrpc.ControlBlockingStub control) throws ClusterException {
        return Calls.once(() -> control.describeCluster(DescribeClusterRequest.getDefaultInstance()))
                .getId();
    }

    private ControlGrpc.ControlBlockingStub control(Duration timeout) throws ClusterException {
        return ControlGrpc.newBlockingStub(channel()).withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public synchronized void close() {
        closed = true;
        replace(Optional.empty());
    }
}
