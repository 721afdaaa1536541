package io.stackctl.node.trust;

import io.grpc.stub.StreamObserver;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.CertificateAuthorityGrpc;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.GetRootCertificateReply;
import io.stackctl.wire.proto.GetRootCertificateRequest;
import io.stackctl.wire.proto.IssuedCertificate;
import io.stackctl.wire.proto.ListNodesReply;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.RaftGrpc;
import io.stackctl.wire.proto.RaftReply;
import io.stackctl.wire.proto.RaftRequest;
import io.stackctl.wire.proto.RenewCertificateRequest;
import io.stackctl.wire.proto.RenewalsGrpc;

/** One stub service for each access rule. Each responds to any request. */
final class StubServices {
    private StubServices() {}

    static final class Root extends CertificateAuthorityGrpc.CertificateAuthorityImplBase {
        @Override
        public void getRootCertificate(
                GetRootCertificateRequest request, StreamObserver<GetRootCertificateReply> observer) {
            observer.onNext(GetRootCertificateReply.getDefaultInstance());
            observer.onCompleted();
        }
    }

    static final class Renewals extends RenewalsGrpc.RenewalsImplBase {
        @Override
        public void renewCertificate(RenewCertificateRequest request, StreamObserver<IssuedCertificate> observer) {
            observer.onNext(IssuedCertificate.getDefaultInstance());
            observer.onCompleted();
        }
    }

    static final class Sessions extends AgentsGrpc.AgentsImplBase {
        @Override
        public StreamObserver<AgentMessage> session(StreamObserver<ManagerMessage> responses) {
            responses.onNext(ManagerMessage.getDefaultInstance());
            return new StreamObserver<>() {
                @Override
                public void onNext(AgentMessage message) {}

                @Override
                public void onError(Throwable cause) {}

                @Override
                public void onCompleted() {
                    responses.onCompleted();
                }
            };
        }
    }

    static final class Peers extends RaftGrpc.RaftImplBase {
        @Override
        public void call(RaftRequest request, StreamObserver<RaftReply> observer) {
            observer.onNext(RaftReply.getDefaultInstance());
            observer.onCompleted();
        }
    }

    static final class Nodes extends ControlGrpc.ControlImplBase {
        @Override
        public void listNodes(ListNodesRequest request, StreamObserver<ListNodesReply> observer) {
            observer.onNext(ListNodesReply.getDefaultInstance());
            observer.onCompleted();
        }
    }
}
