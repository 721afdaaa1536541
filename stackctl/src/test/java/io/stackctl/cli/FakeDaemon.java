package io.stackctl.cli;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Feature;
import io.stackctl.wire.proto.ClusterMessage;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusReply;
import io.stackctl.wire.proto.DaemonStatusRequest;
import io.stackctl.wire.proto.InitClusterReply;
import io.stackctl.wire.proto.InitClusterRequest;
import io.stackctl.wire.proto.JoinClusterReply;
import io.stackctl.wire.proto.JoinClusterRequest;
import io.stackctl.wire.proto.LeaveClusterReply;
import io.stackctl.wire.proto.LeaveClusterRequest;
import io.stackctl.wire.proto.MoveNodeReply;
import io.stackctl.wire.proto.MoveNodeRequest;
import io.stackctl.wire.proto.RecoverClusterReply;
import io.stackctl.wire.proto.RecoverClusterRequest;
import io.stackctl.wire.proto.RestoreClusterReply;
import io.stackctl.wire.proto.RestoreClusterRequest;
import io.stackctl.wire.proto.UnlockClusterReply;
import io.stackctl.wire.proto.UnlockClusterRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The local daemon of a {@link FakeCluster}. */
final class FakeDaemon extends DaemonGrpc.DaemonImplBase {
    private final FakeDisaster disaster;

    /** How long the CLI was prepared to wait for the last call that starts the node. */
    volatile Duration startDeadline = Duration.ZERO;

    volatile String state = "active";

    volatile int readsFormat = Feature.MINIMUM_FORMAT;

    FakeDaemon(FakeDisaster disaster) {
        this.disaster = disaster;
    }

    @Override
    public void status(DaemonStatusRequest request, StreamObserver<DaemonStatusReply> to) {
        FakeCluster.respond(
                to,
                DaemonStatusReply.newBuilder()
                        .setVersion("0.1.0")
                        .setCommit("0123456789abcdef0123456789abcdef01234567")
                        .setReadsFormat(readsFormat)
                        .setState(state)
                        .setNodeId("id-node-a")
                        .setManager(true)
                        .setEngineProblem("permission denied")
                        .setAddress("192.0.2.1:2377")
                        .setTaskHistory(5)
                        .addManagerAddresses("192.0.2.2:2377")
                        .addManagerAddresses("192.0.2.1:2377")
                        .setCluster(ClusterMessage.newBuilder()
                                .addAddressPools("10.0.0.0/8")
                                .setPoolPrefix(24)
                                .setPoolSubnets(65_536)
                                .setUsedSubnets(3)
                                .setSnapshotEntries(10_000)
                                .setHeartbeatTicks(1)
                                .setElectionTicks(10)
                                .setNodeDownAfterMillis(5_000)
                                .setCertificateLifeSeconds(90 * 24 * 3600)
                                .addExternals("https://ca.example"))
                        .build());
    }

    @Override
    public void initCluster(InitClusterRequest request, StreamObserver<InitClusterReply> to) {
        recordStartDeadline();
        FakeCluster.respond(
                to,
                InitClusterReply.newBuilder()
                        .setNodeId("id-node-a")
                        .setWorkerToken("SWMTKN-1-digest-secret")
                        .setAddress("192.0.2.1:2377")
                        .build());
    }

    @Override
    public void joinCluster(JoinClusterRequest request, StreamObserver<JoinClusterReply> to) {
        recordStartDeadline();
        if (request.getToken().equals("SWMTKN-1-digest-secret")) {
            FakeCluster.respond(
                    to, JoinClusterReply.newBuilder().setNodeId("id-node-b").build());
        } else {
            to.onError(Status.INVALID_ARGUMENT
                    .withDescription("invalid join token")
                    .asException());
        }
    }

    @Override
    public void unlockCluster(UnlockClusterRequest request, StreamObserver<UnlockClusterReply> to) {
        recordStartDeadline();
        FakeCluster.respond(to, UnlockClusterReply.getDefaultInstance());
    }

    @Override
    public StreamObserver<RestoreClusterRequest> restoreCluster(StreamObserver<RestoreClusterReply> to) {
        return disaster.restore(to);
    }

    @Override
    public void recoverCluster(RecoverClusterRequest request, StreamObserver<RecoverClusterReply> to) {
        disaster.recover(to);
    }

    @Override
    public void moveNode(MoveNodeRequest request, StreamObserver<MoveNodeReply> to) {
        recordStartDeadline();
        disaster.address = request.getAdvertiseAddress();
        FakeCluster.respond(
                to,
                MoveNodeReply.newBuilder()
                        .setAddress(request.getAdvertiseAddress() + ":2377")
                        .build());
    }

    @Override
    public void leaveCluster(LeaveClusterRequest request, StreamObserver<LeaveClusterReply> to) {
        if (request.getForce()) {
            FakeCluster.respond(to, LeaveClusterReply.getDefaultInstance());
        } else {
            to.onError(Status.FAILED_PRECONDITION
                    .withDescription("You are attempting to leave the swarm")
                    .asException());
        }
    }

    private void recordStartDeadline() {
        startDeadline = Duration.ofMillis(Context.current().getDeadline().timeRemaining(TimeUnit.MILLISECONDS));
    }
}
