package io.stackctl.node.trust;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.stackctl.cluster.NodeId;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A node's certificate and trusted roots. Both can be replaced at any time, and existing TLS contexts use the new
 * values from their next handshake.
 *
 * <p>TLS sessions are not resumed, because a resumed session would keep its original certificate.
 */
public final class NodeCredentials {
    private static final String[] PROTOCOLS = {"TLSv1.3"};
    private static final int SESSION_TIMEOUT_SECONDS = 1;
    private static final ApplicationProtocolConfig HTTP_2 = new ApplicationProtocolConfig(
            Protocol.ALPN,
            SelectorFailureBehavior.NO_ADVERTISE,
            SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2);

    private final NodeKeys keys;
    private final ClusterRoots roots;

    private NodeCredentials(NodeKeys keys, ClusterRoots roots) {
        this.keys = keys;
        this.roots = roots;
    }

    /**
     * Creates a node's initial credentials.
     *
     * @throws TrustException if the roots cannot be parsed
     */
    public static NodeCredentials of(NodeCertificate certificate, String roots) throws TrustException {
        return new NodeCredentials(new NodeKeys(certificate), new ClusterRoots(certificate.cluster(), roots));
    }

    public NodeCertificate certificate() {
        return keys.current();
    }

    /** The trusted roots, as PEM. */
    public String roots() {
        return roots.current();
    }

    /** The key manager, for connections to servers that are not nodes. */
    NodeKeys keyManager() {
        return keys;
    }

    /** The trust manager, for connections from clients that are not nodes. */
    ClusterRoots trustManager() {
        return roots;
    }

    public void renew(NodeCertificate certificate) {
        keys.replace(certificate);
    }

    /**
     * Replaces the trusted roots.
     *
     * @throws TrustException if the roots cannot be parsed; the old roots are kept
     */
    public void setTrustedRoots(String pem) throws TrustException {
        roots.replace(pem);
    }

    /**
     * Returns a server context. A client certificate is optional, but must belong to this cluster if presented.
     *
     * <p>Avoids Netty's builder, which loads all of Bouncy Castle for a check that matters only to clients and would
     * delay opening the port by half a second.
     */
    public SslContext serverContext() {
        try {
            var context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {keys}, new TrustManager[] {roots}, null);
            context.getServerSessionContext().setSessionTimeout(SESSION_TIMEOUT_SECONDS);
            return new JdkSslContext(
                    context,
                    false,
                    Http2SecurityUtil.CIPHERS,
                    SupportedCipherSuiteFilter.INSTANCE,
                    HTTP_2,
                    ClientAuth.OPTIONAL,
                    PROTOCOLS,
                    false);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot set up TLS", e);
        }
    }

    /** Returns a client context for connecting to this cluster's managers. */
    public SslContext clientContext() {
        return clientContext(roots);
    }

    /** Returns a client context for one transfer to this node, which may be a worker. It keeps the current roots. */
    SslContext pinnedClientContext(NodeId server) {
        return clientContext(roots.pinnedTo(server));
    }

    private SslContext clientContext(ClusterRoots trustManager) {
        try {
            return GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                    .protocols(PROTOCOLS)
                    .keyManager(keys)
                    .trustManager(trustManager)
                    .sessionTimeout(SESSION_TIMEOUT_SECONDS)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("cannot set up TLS", e);
        }
    }

    /** Returns a context for a client without a certificate. {@code trustManager} verifies the server. */
    static SslContext anonymousClientContext(X509ExtendedTrustManager trustManager) {
        try {
            return GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                    .protocols(PROTOCOLS)
                    .trustManager(trustManager)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("cannot set up TLS", e);
        }
    }
}
