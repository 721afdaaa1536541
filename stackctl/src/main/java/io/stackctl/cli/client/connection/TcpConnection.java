package io.stackctl.cli.client.connection;

import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.wire.MetadataLimit;
import io.stackctl.wire.ReaderFormat;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/** Connects to a manager with mutual TLS 1.3, on the port that nodes use among themselves. */
public final class TcpConnection {
    /**
     * The TLS server name, which every manager's certificate contains in addition to the manager's own name. {@link
     * ManagerTrust} does the real verification.
     */
    private static final String MANAGER_SERVER_NAME = "swarm-manager";

    private TcpConnection() {}

    /**
     * Checks with a plain socket that something is listening, which gives a more precise error than gRPC.
     *
     * @throws ClusterException with troubleshooting hints, if nothing is listening
     */
    public static void probe(HostAddress.Tcp host) throws ClusterException {
        // Unlike a plain socket, a channel's socket can be interrupted.
        try (var channel = SocketChannel.open()) {
            var address = new InetSocketAddress(InetAddress.getByName(host.host()), host.port());
            channel.socket().connect(address, (int) Limits.TCP_CONNECT_TIMEOUT.toMillis());
            // Closing with unread data would only reset the connection.
            channel.shutdownOutput();
        } catch (IOException failure) {
            throw new ClusterException(Reason.UNREACHABLE, "cannot connect to " + host + ": " + explain(failure));
        }
    }

    /** Reads the host's client certificate, which must be valid. */
    public static ClientCertificate certificate(HostAddress.Tcp host) throws ClusterException {
        var certificate = read(host);
        certificate.checkNotExpired(source(host), Optional.empty(), Instant.now());
        return certificate;
    }

    /**
     * Returns empty unless the host's client certificate expires soon, and throws if it has expired.
     *
     * @param context the context that the certificate belongs to
     */
    public static Optional<CertificateExpiry> checkExpiry(HostAddress.Tcp host, Optional<String> context)
            throws ClusterException {
        ClientCertificate certificate;
        try {
            certificate = read(host);
        } catch (ClusterException unusable) {
            // Connecting reports this.
            return Optional.empty();
        }
        var now = Instant.now();
        certificate.checkNotExpired(source(host), context, now);
        return Optional.of(new CertificateExpiry(certificate, source(host), context))
                .filter(expiry -> expiry.needsAttention(now));
    }

    private static String source(HostAddress.Tcp host) {
        return host.certificatePem().isPresent()
                ? "$STACKCTL_CERTIFICATE"
                : host.certificate().orElseThrow().toString();
    }

    private static ClientCertificate read(HostAddress.Tcp host) throws ClusterException {
        if (host.certificatePem().isPresent()) {
            return ClientCertificate.parse(host.certificatePem().get(), source(host));
        }
        var file = host.certificate()
                .orElseThrow(
                        () -> new ClusterException(
                                Reason.REFUSED,
                                host + " requires a client certificate: specify its file with --certificate or "
                                        + "$STACKCTL_CERTIFICATE. An operator can create one with: stackctl swarm client create"));
        return ClientCertificate.read(file);
    }

    private static String explain(IOException failure) {
        return switch (failure) {
            case UnknownHostException _ -> "no such host";
            case SocketTimeoutException _ ->
                "no response within " + Limits.TCP_CONNECT_TIMEOUT.toSeconds()
                        + " s. Check that the host is up and that no firewall blocks the port";
            default -> {
                String reason = String.valueOf(failure.getMessage());
                yield reason.toLowerCase(Locale.ROOT).contains("refused")
                        ? "connection refused. Check that the node is a manager, that its daemon is running, and that "
                                + "the port is correct (default: 2377)"
                        : reason;
            }
        };
    }

    public static ManagedChannel open(HostAddress.Tcp host, ClientCertificate certificate, ConnectionThread thread) {
        return open(
                host,
                SslContextBuilder.forClient()
                        .keyManager(certificate.key(), certificate.chain())
                        .trustManager(new ManagerTrust(host, certificate.cluster(), certificate.roots())),
                thread);
    }

    /** {@code identities} determines which servers are trusted, and which certificate is presented, if any. */
    public static ManagedChannel open(HostAddress.Tcp host, SslContextBuilder identities, ConnectionThread thread) {
        UnixConnection.silenceLoggers();
        try {
            var tls = GrpcSslContexts.configure(identities, SslProvider.JDK)
                    .protocols("TLSv1.3")
                    .build();
            return NettyChannelBuilder.forAddress(host.host(), host.port())
                    .channelType(Transport.tcpChannel())
                    .eventLoopGroup(thread.group())
                    .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Limits.TCP_CONNECT_TIMEOUT.toMillis())
                    .keepAliveTime(Limits.KEEP_ALIVE_INTERVAL.toSeconds(), TimeUnit.SECONDS)
                    .keepAliveTimeout(Limits.KEEP_ALIVE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    // Connect directly, as nodes do, ignoring the host's proxy settings.
                    .proxyDetector(_ -> null)
                    .sslContext(tls)
                    .overrideAuthority(MANAGER_SERVER_NAME)
                    .maxInboundMessageSize(Limits.MAX_RESPONSE_BYTES)
                    .maxInboundMetadataSize(MetadataLimit.MAX_BYTES)
                    .intercept(MetadataLimit.announcer(), ReaderFormat.announcer())
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("cannot set up TLS", e);
        }
    }
}
