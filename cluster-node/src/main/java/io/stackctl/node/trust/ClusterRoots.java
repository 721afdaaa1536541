package io.stackctl.node.trust;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.wire.tls.CertificatePaths;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The trust manager for one cluster's nodes and clients. Besides a chain to a root, it requires that the certificate
 * names this cluster, because one root may serve several clusters, and that a server is a manager. The only
 * exception is {@link #pinnedTo}.
 */
final class ClusterRoots extends X509ExtendedTrustManager {
    private final ClusterId cluster;
    private final Optional<NodeId> pinnedServer;
    private volatile Trusted trusted;

    private record Trusted(String pem, X509ExtendedTrustManager validator) {}

    ClusterRoots(ClusterId cluster, String pem) throws TrustException {
        this(cluster, read(pem), Optional.empty());
    }

    private ClusterRoots(ClusterId cluster, Trusted trusted, Optional<NodeId> pinnedServer) {
        this.cluster = cluster;
        this.trusted = trusted;
        this.pinnedServer = pinnedServer;
    }

    /** Returns a trust manager with the current roots that accepts only this node as a server, in either role. */
    ClusterRoots pinnedTo(NodeId server) {
        return new ClusterRoots(cluster, trusted, Optional.of(server));
    }

    String current() {
        return trusted.pem;
    }

    void replace(String pem) throws TrustException {
        trusted = read(pem);
    }

    private static Trusted read(String pem) throws TrustException {
        return new Trusted(pem, validatorFor(pem));
    }

    /** Returns the JDK's standard path validation for these roots. */
    static X509ExtendedTrustManager validatorFor(String pem) throws TrustException {
        return CertificatePaths.trusting(Pem.certificates(pem));
    }

    private CertificateHolder requireSameCluster(X509Certificate[] chain) throws CertificateException {
        try {
            var subject = CertificateHolder.of(chain[0]);
            if (!subject.cluster().equals(cluster)) {
                throw new CertificateException("the certificate belongs to cluster " + subject.cluster()
                        + ", but this node belongs to cluster " + cluster);
            }
            return subject;
        } catch (TrustException e) {
            throw new CertificateException(e.getMessage(), e);
        }
    }

    private void requireExpectedServer(X509Certificate[] chain) throws CertificateException {
        if (!(requireSameCluster(chain) instanceof Subject subject)) {
            throw new CertificateException("the server did not present a node certificate");
        }
        if (pinnedServer.isPresent() && !pinnedServer.get().equals(subject.node())) {
            throw new CertificateException("the server is node " + subject.node() + ", not node " + pinnedServer.get());
        }
        if (pinnedServer.isEmpty() && subject.role() != Node.Role.MANAGER) {
            throw new CertificateException("node " + subject.node() + " is not a manager");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        trusted.validator.checkClientTrusted(chain, authType, engine);
        requireSameCluster(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        trusted.validator.checkServerTrusted(chain, authType, engine);
        requireExpectedServer(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        trusted.validator.checkClientTrusted(chain, authType, socket);
        requireSameCluster(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        trusted.validator.checkServerTrusted(chain, authType, socket);
        requireExpectedServer(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        trusted.validator.checkClientTrusted(chain, authType);
        requireSameCluster(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        trusted.validator.checkServerTrusted(chain, authType);
        requireExpectedServer(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trusted.validator.getAcceptedIssuers();
    }
}
