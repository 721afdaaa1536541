package io.stackctl.cli.client;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.CertificateHeading;
import io.stackctl.cli.client.connection.ClientCertificate;
import io.stackctl.cli.client.connection.ClientKey;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Trust;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.TrustCodec;
import io.stackctl.wire.proto.ClientCertificateMessage;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.IssueClientCertificateReply;
import io.stackctl.wire.proto.IssueClientCertificateRequest;
import io.stackctl.wire.proto.ListClientCertificatesRequest;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemovedContentMessage;
import io.stackctl.wire.proto.UpdateClientCertificatesRequest;
import io.stackctl.wire.tls.PemBlock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Issues, lists, updates and revokes client certificates. Calls behave as in {@link ClusterClient}. */
public final class CertificateClient {
    private final Channel channel;

    CertificateClient(Channel channel) {
        this.channel = channel;
    }

    /** An issued certificate and its key, as the text of one file. */
    public record IssuedCertificate(Trust.Client client, String cluster, String text) {
        /** Splits the certificate into the files that Docker clients read. */
        public DockerFiles dockerFiles() {
            var certificate = new StringBuilder();
            var key = new StringBuilder();
            var roots = new StringBuilder();
            for (var block : PemBlock.read(text)) {
                boolean isKey = block.label().equals(PemBlock.KEY);
                var file = isKey ? key : key.isEmpty() ? certificate : roots;
                file.append(PemBlock.write(block.label(), block.bytes()));
            }
            return new DockerFiles(certificate.toString(), key.toString(), roots.toString());
        }

        /** Omits the secret key. */
        @Override
        public String toString() {
            return "IssuedCertificate[" + client + "]";
        }
    }

    /** The contents of {@code cert.pem}, {@code key.pem} and {@code ca.pem}. */
    public record DockerFiles(String certificate, String key, String roots) {
        /** Omits the secret key. */
        @Override
        public String toString() {
            return "DockerFiles[]";
        }
    }

    /** A request for a certificate. Its key is generated locally and never sent. */
    public record CertificateRequest(String name, Duration lifetime, ClientKey key) {
        public CertificateRequest(String name, Duration lifetime) {
            this(name, lifetime, ClientKey.create());
        }

        IssueClientCertificateRequest message() {
            return IssueClientCertificateRequest.newBuilder()
                    .setRequestId(UUID.randomUUID().toString())
                    .setName(name)
                    .setLifeSeconds(lifetime.toSeconds())
                    .setSigningRequest(ByteString.copyFrom(key.signingRequest()))
                    .build();
        }

        IssuedCertificate issued(IssueClientCertificateReply reply) throws DecodeException {
            return CertificateClient.issued(key, reply);
        }
    }

    static IssuedCertificate issued(ClientKey key, IssueClientCertificateReply reply) throws DecodeException {
        var client = TrustCodec.client(reply.getClient());
        var heading = CertificateHeading.text(client, reply.getClusterId());
        return new IssuedCertificate(
                client,
                reply.getClusterId(),
                ClientCertificate.text(heading, key, reply.getCertificates(), reply.getRoots()));
    }

    public IssuedCertificate issue(String name, Duration lifetime) throws ClusterException, InterruptedException {
        return issue(new CertificateRequest(name, lifetime));
    }

    public IssuedCertificate issue(String name, Duration lifetime, Grant grant)
            throws ClusterException, InterruptedException {
        if (grant.isAdmin()) {
            return issue(name, lifetime);
        }
        var options = new CertificateRequest(name, lifetime);
        var request = options.message().toBuilder()
                .setGrant(TrustCodec.toMessage(grant))
                .build();
        return Calls.withRetries(() -> options.issued(control().issueScopedClientCertificate(request)));
    }

    public IssuedCertificate issue(CertificateRequest options) throws ClusterException, InterruptedException {
        var request = options.message();
        return Calls.withRetries(() -> options.issued(control().issueClientCertificate(request)));
    }

    /** Lists the valid certificates. */
    public List<Trust.Client> list() throws ClusterException, InterruptedException {
        return Calls.withRetries(() -> read(control()
                .listClientCertificates(ListClientCertificatesRequest.getDefaultInstance())
                .getClientsList()));
    }

    private static List<Trust.Client> read(List<ClientCertificateMessage> messages) throws DecodeException {
        var clients = new ArrayList<Trust.Client>();
        for (var message : messages) {
            clients.add(TrustCodec.client(message));
        }
        return List.copyOf(clients);
    }

    /** Returns one result per name. */
    public List<RemovedContentMessage> revoke(List<String> namesOrIds) throws ClusterException, InterruptedException {
        var request = RemoveContentsRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .addAllNamesOrIds(namesOrIds)
                .build();
        return Calls.withRetries(() -> control().revokeClientCertificates(request))
                .getResultsList();
    }

    /** Replaces the grant of certificates. Returns one result per name. */
    public List<RemovedContentMessage> update(List<String> namesOrIds, Grant grant)
            throws ClusterException, InterruptedException {
        var request = UpdateClientCertificatesRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .addAllNamesOrIds(namesOrIds)
                .setGrant(TrustCodec.toMessage(grant))
                .build();
        return Calls.withRetries(() -> control().updateClientCertificates(request))
                .getResultsList();
    }

    private ControlGrpc.ControlBlockingStub control() {
        return ControlGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
