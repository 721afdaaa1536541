package io.stackctl.node.trust;

import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslHandler;
import io.stackctl.cluster.ClusterState;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * TLS and authorization for remote Docker API clients. Uses the same client certificates and checks as operator calls
 * to a manager.
 */
public final class DockerApiGate {
    private static final String[] PROTOCOLS = {"TLSv1.3"};
    private static final char[] NO_PASSWORD = {};

    private final NodeCredentials credentials;
    private final InstantSource clock;
    private final PeerConnections connections = new PeerConnections();
    private final Admission admission;
    private volatile JdkSslContext context;

    /**
     * Creates the gate without opening a port.
     *
     * @param credentials supplies the trusted roots
     * @param request holds the key for {@code chain}, a {@link DockerApiServerSubject} certificate as PEM
     */
    public DockerApiGate(
            NodeCredentials credentials,
            SigningRequest request,
            String chain,
            Supplier<ClusterState> state,
            InstantSource clock)
            throws TrustException {
        this.credentials = credentials;
        this.clock = clock;
        this.admission = new Admission(Access.OPERATOR, state, clock, connections);
        this.context = context(credentials, request, chain);
    }

    /** Replaces the server certificate for new connections. */
    public void setCertificate(SigningRequest request, String chain) throws TrustException {
        context = context(credentials, request, chain);
    }

    private static JdkSslContext context(NodeCredentials credentials, SigningRequest request, String chain)
            throws TrustException {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(
                    "server",
                    request.key(),
                    NO_PASSWORD,
                    Pem.certificates(chain).toArray(X509Certificate[]::new));
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, NO_PASSWORD);
            var tls = SSLContext.getInstance(PROTOCOLS[0]);
            tls.init(keys.getKeyManagers(), new TrustManager[] {credentials.trustManager()}, null);
            return new JdkSslContext(
                    tls, false, null, IdentityCipherSuiteFilter.INSTANCE, null, ClientAuth.REQUIRE, PROTOCOLS, false);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot set up TLS", e);
        }
    }

    /** Returns the handler for the listening socket's pipeline. */
    public ChannelHandler connectionTracker() {
        return connections.connectionTracker();
    }

    /** Returns the TLS handler for the start of a connection's pipeline. */
    public SslHandler tlsHandler(ByteBufAllocator allocator) {
        var handler = context.newHandler(allocator);
        handler.setHandshakeTimeoutMillis(TrustLimits.HANDSHAKE_TIMEOUT.toMillis());
        return handler;
    }

    /**
     * Authorizes the client again before each request, and returns its name. Only admins pass, because requests can reach
     * the engine, which has no roles.
     *
     * @throws StatusException if the client is not authorized
     */
    public String check(Channel connection) throws StatusException {
        var certificate = Admission.certificate(
                connection.pipeline().get(SslHandler.class).engine().getSession());
        try {
            var principal = Principal.of(admission.admit(certificate, Optional.of(connection.remoteAddress())));
            if (!principal.grant().isAdmin()) {
                throw Status.PERMISSION_DENIED
                        .withDescription(principal.denialMessage("but the Docker API needs role admin"))
                        .asException();
            }
            return principal.name();
        } catch (StatusException refused) {
            Admission.logRefusal(certificate, "a Docker API request", refused);
            throw refused;
        }
    }

    /** Closes the connections of clients that the state no longer authorizes. */
    public void closeUnauthorized(ClusterState newest) {
        connections.closeUnauthorized(newest, clock.instant());
    }
}
