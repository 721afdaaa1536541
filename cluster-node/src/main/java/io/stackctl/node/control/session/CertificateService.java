package io.stackctl.node.control.session;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.leader.LeaderAddress;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.control.request.DerivedId;
import io.stackctl.node.control.request.JoinNode;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.io.Strings;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.Readmission;
import io.stackctl.node.trust.TrustException;
import io.stackctl.plan.Consent;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.proto.CertificateAuthorityGrpc;
import io.stackctl.wire.proto.GetRootCertificateReply;
import io.stackctl.wire.proto.GetRootCertificateRequest;
import io.stackctl.wire.proto.IssueCertificateRequest;
import io.stackctl.wire.proto.IssuedCertificate;
import io.stackctl.wire.proto.NodeAvailabilityMessage;
import java.time.InstantSource;

/** The gRPC endpoint that issues certificates to joining nodes. */
public final class CertificateService extends CertificateAuthorityGrpc.CertificateAuthorityImplBase {
    private final Publisher publisher;
    private final ControlLoop loop;
    private final LeaderAddress leader;
    private final Certificates certificates;
    private final InstantSource clock;

    public CertificateService(
            Publisher publisher,
            ControlLoop loop,
            LeaderAddress leader,
            Certificates certificates,
            InstantSource clock) {
        this.publisher = publisher;
        this.loop = loop;
        this.leader = leader;
        this.certificates = certificates;
        this.clock = clock;
    }

    @Override
    public void getRootCertificate(
            GetRootCertificateRequest request, StreamObserver<GetRootCertificateReply> observer) {
        Replies.respond(
                observer,
                () -> GetRootCertificateReply.newBuilder()
                        .setRoot(Certificates.trust(publisher.state()).root())
                        .setNow(Nanos.of(clock.instant()))
                        .setClusterId(
                                publisher.state().settings().id().orElseThrow().value())
                        .build());
    }

    @Override
    public void issueCertificate(IssueCertificateRequest request, StreamObserver<IssuedCertificate> observer) {
        Replies.respond(observer, () -> {
            var state = publisher.state();
            var trust = Certificates.trust(state);
            var role = JoinToken.parse(request.getToken())
                    .flatMap(token -> token.roleIn(trust))
                    .orElseThrow(() -> Status.PERMISSION_DENIED
                            .withDescription("A valid join token is necessary to join this cluster")
                            .asException());
            if (!request.getEnded().isEmpty()) {
                return certificates.issue(
                        readmit(request, state, role),
                        request.getSigningRequest().toByteArray());
            }
            var node = new NodeId(DerivedId.of(state, request.getRequestId()));
            Replies.await(
                    loop.submit(new JoinNode(
                            new RequestId(request.getRequestId()),
                            node,
                            role,
                            availability(request),
                            Strings.truncate(request.getHostname(), NodeLimits.MAX_HOSTNAME_LENGTH),
                            address(request.getAddress(), Caller.host(Caller.current())),
                            request.getHeapBytes(),
                            request.getDataPathAddress(),
                            new Consent(request.getAcceptList(), ""))),
                    leader::remoteAddress);
            return certificates.issue(node, request.getSigningRequest().toByteArray());
        });
    }

    /**
     * Readmits a node whose certificate has expired. The node keeps its identity and role.
     *
     * @param tokenRole the role that the join token grants
     */
    private static NodeId readmit(IssueCertificateRequest request, ClusterState state, Node.Role tokenRole)
            throws StatusException {
        var readmission =
                new Readmission(request.getEnded(), Bytes.of(request.getProof().toByteArray()));
        try {
            var id = readmission
                    .verify(
                            request.getSigningRequest().toByteArray(),
                            Certificates.trust(state),
                            state.settings().id().orElseThrow())
                    .node();
            var node = state.nodes()
                    .get(id)
                    .orElseThrow(() -> new TrustException("node " + id
                            + " was removed from the swarm: run \"stackctl swarm leave --force\", then join again"));
            if (node.role() == Node.Role.MANAGER && tokenRole != Node.Role.MANAGER) {
                throw new TrustException(
                        "node " + id + " is a manager: use the token from \"stackctl swarm join-token manager\"");
            }
            return id;
        } catch (TrustException refused) {
            throw Status.PERMISSION_DENIED
                    .withDescription(refused.getMessage())
                    .withCause(refused)
                    .asException();
        }
    }

    private static Node.Availability availability(IssueCertificateRequest request) throws DecodeException {
        return request.getAvailability() == NodeAvailabilityMessage.NODE_AVAILABILITY_UNSPECIFIED
                ? Node.Availability.ACTIVE
                : NodeCodec.fromMessage(request.getAvailability());
    }

    /** Returns the advertised address, using the caller's source address if no host is given. */
    static String address(String advertised, String sourceHost) throws StatusException {
        var address = PeerAddress.parse(advertised)
                .orElseThrow(() -> Status.INVALID_ARGUMENT
                        .withDescription("invalid address " + advertised + ": expected HOST:PORT")
                        .asException());
        return (address.host().isEmpty() ? address.withHost(sourceHost) : address).toString();
    }
}
