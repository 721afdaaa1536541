package io.stackctl.node.engineapi.calls;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.stackctl.cluster.Node;
import io.stackctl.node.engineapi.swarm.ApiException;
import io.stackctl.node.engineapi.swarm.SwarmChanges;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.JoinTokenRequest;
import io.stackctl.wire.proto.LeaveClusterRequest;
import io.stackctl.wire.proto.RotateRootRequest;
import io.stackctl.wire.proto.UnlockKeyRequest;
import io.stackctl.wire.proto.UpdateClusterRequest;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Implements cluster-wide changes as calls to this node's own daemon. */
public final class ControlSwarm implements SwarmChanges {
    /** Long enough for a leaving node to stop its tasks first. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Channel daemon;

    public ControlSwarm(Channel daemon) {
        this.daemon = daemon;
    }

    private ControlGrpc.ControlBlockingStub control() {
        return ControlGrpc.newBlockingStub(daemon).withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static <R> R call(Supplier<R> call) throws ApiException {
        try {
            return call.get();
        } catch (StatusRuntimeException refused) {
            throw Refusals.of(refused);
        }
    }

    private static String newRequestId() {
        return UUID.randomUUID().toString();
    }

    @Override
    public String joinToken(Node.Role role, boolean rotate) throws ApiException {
        var request = JoinTokenRequest.newBuilder()
                .setRequestId(newRequestId())
                .setRole(NodeCodec.toMessage(role))
                .setRotate(rotate)
                .build();
        return call(() -> control().joinToken(request)).getToken();
    }

    @Override
    public String unlockKey(boolean rotate) throws ApiException {
        var request = UnlockKeyRequest.newBuilder()
                .setRequestId(newRequestId())
                .setRotate(rotate)
                .build();
        return call(() -> control().unlockKey(request)).getUnlockKey();
    }

    @Override
    public void update(Settings settings) throws ApiException {
        var request = UpdateClusterRequest.newBuilder().setRequestId(newRequestId());
        settings.taskHistory().ifPresent(request::setTaskHistory);
        settings.nodeDownAfter().map(Duration::toMillis).ifPresent(request::setNodeDownAfterMillis);
        settings.certificateLifetime().map(Duration::toSeconds).ifPresent(request::setCertificateLifeSeconds);
        settings.autolock().ifPresent(request::setAutolock);
        var _ = call(() -> control().updateCluster(request.build()));
    }

    @Override
    public void rotateRoot() throws ApiException {
        var request =
                RotateRootRequest.newBuilder().setRequestId(newRequestId()).build();
        var _ = call(() -> control().rotateRoot(request));
    }

    @Override
    public void leave(boolean force) throws ApiException {
        try {
            var _ = DaemonGrpc.newBlockingStub(daemon)
                    .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .leaveCluster(
                            LeaveClusterRequest.newBuilder().setForce(force).build());
        } catch (StatusRuntimeException refused) {
            throw new ApiException(503, String.valueOf(refused.getStatus().getDescription()));
        }
    }
}
