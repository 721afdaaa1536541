package io.stackctl.cli.client;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.call.ManagerFailover;
import io.stackctl.cli.client.call.RetryWindow;
import io.stackctl.cli.client.connection.ClientKey;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.ConnectionThread;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cli.client.connection.ManagerTrust;
import io.stackctl.cli.client.connection.TcpConnection;
import io.stackctl.text.Sha256;
import io.stackctl.wire.proto.CertificateAuthorityGrpc;
import io.stackctl.wire.proto.ExchangeTokenRequest;
import io.stackctl.wire.proto.GetRootCertificateReply;
import io.stackctl.wire.proto.GetRootCertificateRequest;
import io.stackctl.wire.proto.TokenExchangeGrpc;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Exchanges an OIDC token for a client certificate. As when a node joins a swarm, the token is sent only after the
 * manager is verified against the CA digest.
 */
public final class TokenLogin {
    private TokenLogin() {}

    /** Returns the digest of a root certificate's PEM, as {@code sha256:HEX}. */
    public static String digest(String root) {
        return "sha256:" + Sha256.hex(root.getBytes(StandardCharsets.UTF_8));
    }

    /** {@code rule} names the trust rule to use, or is empty to let the manager choose one. */
    public static CertificateClient.IssuedCertificate exchange(
            List<HostAddress.Tcp> hosts, String digest, String token, String rule)
            throws ClusterException, InterruptedException {
        var key = ClientKey.create();
        var request = ExchangeTokenRequest.newBuilder()
                .setToken(token)
                .setRule(rule)
                .setSigningRequest(ByteString.copyFrom(key.signingRequest()))
                .build();
        var candidates = new ArrayList<>(hosts);
        var retries = new RetryWindow(Limits.RETRY_TIMEOUT);
        try (var thread = new ConnectionThread()) {
            while (true) {
                try {
                    var channel = connect(candidates, digest, thread);
                    return call(
                            channel,
                            () -> CertificateClient.issued(
                                    key,
                                    TokenExchangeGrpc.newBlockingStub(channel)
                                            .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                                            .exchangeToken(request)));
                } catch (ClusterException failure) {
                    if (failure.reason() != Reason.TRY_AGAIN || !retries.sleepBeforeRetry()) {
                        throw failure;
                    }
                    // The manager may be cut off from the others.
                    Collections.rotate(candidates, -1);
                }
            }
        }
    }

    /** Connects to the first manager whose root certificate has the digest. */
    private static ManagedChannel connect(List<HostAddress.Tcp> hosts, String digest, ConnectionThread thread)
            throws ClusterException, InterruptedException {
        var verified = new ConcurrentHashMap<HostAddress.Tcp, ManagerTrust>();
        var choice = ManagerFailover.choose(hosts, Limits.FAILOVER_DELAY, host -> {
            TcpConnection.probe(host);
            verified.put(host, verifyRoot(host, digest, fetchRoot(host, thread)));
            return ManagerFailover.Health.READY;
        });
        var trust = Objects.requireNonNull(verified.get(choice.host()));
        return TcpConnection.open(choice.host(), SslContextBuilder.forClient().trustManager(trust), thread);
    }

    /** This connection is not authenticated, so it carries nothing but the public root certificate. */
    private static GetRootCertificateReply fetchRoot(HostAddress.Tcp host, ConnectionThread thread)
            throws ClusterException {
        var channel = TcpConnection.open(
                host, SslContextBuilder.forClient().trustManager(InsecureTrustManagerFactory.INSTANCE), thread);
        try {
            return call(
                    channel,
                    () -> CertificateAuthorityGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                            .getRootCertificate(GetRootCertificateRequest.getDefaultInstance()));
        } catch (ClusterException failure) {
            // Managers of every version implement this call, so this error means that the host is not a manager.
            throw failure.reason() == Reason.NO_CLUSTER || failure.reason() == Reason.UNSUPPORTED
                    ? new ClusterException(
                            Reason.NO_CLUSTER, host + " is not a swarm manager; specify a manager's address")
                    : failure;
        }
    }

    private static ManagerTrust verifyRoot(HostAddress.Tcp host, String digest, GetRootCertificateReply authority)
            throws ClusterException {
        if (!digest(authority.getRoot()).equals(digest)) {
            throw new ClusterException(
                    Reason.REFUSED,
                    "the root certificate of " + host + " does not match the CA digest, so the token was not sent. "
                            + "If the root was rotated, get the new digest with: stackctl swarm ca --digest");
        }
        if (authority.getClusterId().isEmpty()) {
            throw new ClusterException(
                    Reason.REFUSED,
                    host + " is older than this CLI and does not accept OIDC tokens; upgrade the managers");
        }
        try {
            var pem = new ByteArrayInputStream(authority.getRoot().getBytes(StandardCharsets.UTF_8));
            return new ManagerTrust(host, authority.getClusterId(), List.of((X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(pem)));
        } catch (CertificateException damaged) {
            throw new ClusterException(
                    Reason.REFUSED, "the root certificate of " + host + " is corrupt: " + damaged.getMessage());
        }
    }

    private static <T> T call(ManagedChannel channel, Calls.Call<T> call) throws ClusterException {
        try {
            return Calls.once(call);
        } finally {
            channel.shutdownNow();
        }
    }
}
