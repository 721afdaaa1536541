package io.stackctl.node.member.api;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusReply;
import io.stackctl.wire.proto.DaemonStatusRequest;

/**
 * Serves a manager's daemon status over the network. Operations that change the node are only available on the local
 * socket.
 */
public final class RemoteDaemonService extends DaemonGrpc.DaemonImplBase {
    private final MembershipOperations operations;

    public RemoteDaemonService(MembershipOperations operations) {
        this.operations = operations;
    }

    @Override
    public void status(DaemonStatusRequest request, StreamObserver<DaemonStatusReply> observer) {
        try {
            observer.onNext(operations.status());
            observer.onCompleted();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            observer.onError(
                    Status.UNAVAILABLE.withDescription("the daemon is stopping").asException());
        }
    }
}
