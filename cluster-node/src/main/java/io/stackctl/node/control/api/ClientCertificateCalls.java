package io.stackctl.node.control.api;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.control.request.ClientCertificateRequests;
import io.stackctl.node.control.request.DerivedId;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.limits.ClientLimits;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.TrustCodec;
import io.stackctl.wire.proto.GrantMessage;
import io.stackctl.wire.proto.IssueClientCertificateReply;
import io.stackctl.wire.proto.IssueClientCertificateRequest;
import io.stackctl.wire.proto.ListClientCertificatesReply;
import io.stackctl.wire.proto.RemoveContentsReply;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.UpdateClientCertificatesRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/** Handles requests to issue, list, update and revoke client certificates. */
final class ClientCertificateCalls {
    /** Valid names are also safe in shell commands and file names. */
    private static final String NAME = "[a-zA-Z0-9][a-zA-Z0-9_.@+-]{0,63}";

    private final Publisher publisher;
    private final ControlLoop loop;
    private final Certificates certificates;
    private final InstantSource clock;

    ClientCertificateCalls(Publisher publisher, ControlLoop loop, Certificates certificates, InstantSource clock) {
        this.publisher = publisher;
        this.loop = loop;
        this.certificates = certificates;
        this.clock = clock;
    }

    IssueClientCertificateReply issue(IssueClientCertificateRequest message)
            throws StatusException, InterruptedException {
        var grant = message.hasGrant() ? grant(message.getGrant()) : Grant.ADMIN;
        while (true) {
            var issued = issueCertificate(Certificates.trust(publisher.state()), message.getRequestId(), message)
                    .withGrant(grant);
            try {
                // The certificate grants no access until this request commits, so a discarded certificate is harmless.
                Replies.await(loop.submit(
                        new ClientCertificateRequests.Admit(new RequestId(message.getRequestId()), issued.client())));
                return reply(issued);
            } catch (StatusException refused) {
                if (ClientCertificateRequests.survivesRootRotation(
                        issued.client(), Certificates.trust(publisher.state()))) {
                    throw refused;
                }
                // A root rotation began after the certificate was issued. The certificate would become invalid within
                // seconds, when the old root is dropped, so issue a new one.
            }
        }
    }

    /**
     * Issues a certificate from the CA of {@code trust}. The certificate grants no access until it is added to the
     * cluster state.
     *
     * @param request the ID of the request for the certificate
     */
    Certificates.IssuedClientCertificate issueCertificate(
            Trust trust, String request, IssueClientCertificateRequest message) throws StatusException {
        var lifetime = Duration.ofSeconds(message.getLifeSeconds());
        check(message.getName(), lifetime);
        var id = new ClientId(DerivedId.of(publisher.state(), request));
        return certificates.issueClient(
                trust, id, message.getName(), message.getSigningRequest().toByteArray(), lifetime);
    }

    static IssueClientCertificateReply reply(Certificates.IssuedClientCertificate issued) {
        return IssueClientCertificateReply.newBuilder()
                .setCertificates(issued.chain())
                .setRoots(issued.roots())
                .setClusterId(issued.cluster().value())
                .setClient(TrustCodec.toMessage(issued.client()))
                .build();
    }

    private static void check(String name, Duration lifetime) throws StatusException {
        if (!name.matches(NAME)) {
            throw invalid(
                    "client name \"" + name + "\" is invalid, names are validated against regexp \"^" + NAME + "$\"");
        }
        if (lifetime.compareTo(ClientLimits.MIN_LIFETIME) < 0 || lifetime.compareTo(ClientLimits.MAX_LIFETIME) > 0) {
            throw invalid(
                    "the lifetime of a client certificate must be between " + ClientLimits.MIN_LIFETIME.toMinutes()
                            + " minutes and " + ClientLimits.MAX_LIFETIME.toDays() + " days");
        }
    }

    private static Grant grant(GrantMessage message) throws StatusException {
        try {
            return TrustCodec.grant(message);
        } catch (DecodeException invalid) {
            throw invalid(String.valueOf(invalid.getMessage()));
        }
    }

    private static StatusException invalid(String message) {
        return Status.INVALID_ARGUMENT.withDescription(message).asException();
    }

    ListClientCertificatesReply list() {
        var now = clock.instant();
        var clients = publisher.state().trust().map(Trust::clients).orElse(List.of());
        return ListClientCertificatesReply.newBuilder()
                .addAllClients(clients.stream()
                        .filter(client -> now.isBefore(client.expires()))
                        .map(TrustCodec::toMessage)
                        .toList())
                .build();
    }

    RemoveContentsReply revoke(RemoveContentsRequest message) throws StatusException, InterruptedException {
        var request = new ClientCertificateRequests.Revoke(
                new RequestId(message.getRequestId()), message.getNamesOrIdsList());
        return ServiceMessages.reply(Replies.await(loop.submit(request)));
    }

    RemoveContentsReply update(UpdateClientCertificatesRequest message) throws StatusException, InterruptedException {
        var request = new ClientCertificateRequests.Update(
                new RequestId(message.getRequestId()), message.getNamesOrIdsList(), grant(message.getGrant()));
        return ServiceMessages.reply(Replies.await(loop.submit(request)));
    }
}
