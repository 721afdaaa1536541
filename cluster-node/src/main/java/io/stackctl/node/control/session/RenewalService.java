package io.stackctl.node.control.session;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.trust.Caller;
import io.stackctl.wire.proto.IssuedCertificate;
import io.stackctl.wire.proto.RenewCertificateRequest;
import io.stackctl.wire.proto.RenewalsGrpc;

/** Renews the certificates of existing nodes. */
public final class RenewalService extends RenewalsGrpc.RenewalsImplBase {
    private final NodeId self;
    private final Certificates certificates;

    public RenewalService(NodeId self, Certificates certificates) {
        this.self = self;
        this.certificates = certificates;
    }

    @Override
    public void renewCertificate(RenewCertificateRequest request, StreamObserver<IssuedCertificate> observer) {
        Replies.respond(
                observer,
                () -> certificates.issue(caller(), request.getSigningRequest().toByteArray()));
    }

    private NodeId caller() throws StatusException {
        return switch (Caller.current()) {
            case Caller.Member(var node, var _, var _) -> node;
            case Caller.Local() -> self;
            case Caller.Client _, Caller.Anonymous _ ->
                throw Status.UNAUTHENTICATED
                        .withDescription("only a node can renew its own certificate")
                        .asException();
        };
    }
}
