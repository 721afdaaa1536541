package io.stackctl.node.member.api;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.store.StoreException;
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
import io.stackctl.wire.proto.RestoreOptionsMessage;
import io.stackctl.wire.proto.UnlockClusterReply;
import io.stackctl.wire.proto.UnlockClusterRequest;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/** The gRPC service that a daemon offers whether or not it belongs to a cluster. */
public final class DaemonService extends DaemonGrpc.DaemonImplBase {
    private static final String UPLOAD = "restore.backup";

    private final MembershipOperations operations;
    private final Path dataDirectory;
    private final AtomicBoolean uploading = new AtomicBoolean();

    public DaemonService(MembershipOperations operations, Path dataDirectory) {
        this.operations = operations;
        this.dataDirectory = dataDirectory;
    }

    @Override
    public void status(DaemonStatusRequest request, StreamObserver<DaemonStatusReply> observer) {
        respond(observer, operations::status);
    }

    @Override
    public void initCluster(InitClusterRequest request, StreamObserver<InitClusterReply> observer) {
        respond(observer, () -> operations.init(request));
    }

    @Override
    public void joinCluster(JoinClusterRequest request, StreamObserver<JoinClusterReply> observer) {
        respond(observer, () -> operations.join(request));
    }

    @Override
    public StreamObserver<RestoreClusterRequest> restoreCluster(StreamObserver<RestoreClusterReply> observer) {
        var restore = new RestoreUpload.Restore() {
            @Override
            public void check() throws StatusException, InterruptedException {
                operations.requireNoCluster();
            }

            @Override
            public RestoreClusterReply run(Path backup, RestoreOptionsMessage options)
                    throws StoreException, StatusException, InterruptedException {
                return operations.restore(backup, options);
            }
        };
        return new RestoreUpload(dataDirectory.resolve(UPLOAD), uploading, restore, observer);
    }

    @Override
    public void recoverCluster(RecoverClusterRequest request, StreamObserver<RecoverClusterReply> observer) {
        respond(observer, () -> operations.recover(request));
    }

    @Override
    public void leaveCluster(LeaveClusterRequest request, StreamObserver<LeaveClusterReply> observer) {
        respond(observer, () -> {
            var warnings = operations.leave(request.getForce());
            return LeaveClusterReply.newBuilder().addAllWarnings(warnings).build();
        });
    }

    @Override
    public void unlockCluster(UnlockClusterRequest request, StreamObserver<UnlockClusterReply> observer) {
        respond(observer, () -> {
            operations.unlock(request.getUnlockKey());
            return UnlockClusterReply.getDefaultInstance();
        });
    }

    @Override
    public void moveNode(MoveNodeRequest request, StreamObserver<MoveNodeReply> observer) {
        respond(observer, () -> operations.changeAddress(request));
    }

    private interface Work<R> {
        R run() throws StoreException, StatusException, InterruptedException;
    }

    private static <R> void respond(StreamObserver<R> observer, Work<R> work) {
        Replies.respond(observer, () -> {
            try {
                return work.run();
            } catch (StoreException e) {
                throw Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asException();
            }
        });
    }
}
