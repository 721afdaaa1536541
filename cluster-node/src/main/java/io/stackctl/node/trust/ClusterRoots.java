package io.stackctl.node.trust;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.Node;
import io.stackctl.wire.tls.CertificatePaths;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The trust manager for one cluster's nodes and clients. Besides a chain to a root, it requires that the certificate
 * names this cluster, because one root may serve several, and that a server is a manager.
 */
final class ClusterRoots extends X509ExtendedTrustManager {
    private final ClusterId cluster;
    private volatile Trusted trusted;

    private record Trusted(String pem, X509ExtendedTrustManager paths) {}

    ClusterRoots(ClusterId cluster, String pem) throws TrustException {
        this.cluster = cluster;
        this.trusted = read(pem);
    }

    String current() {
        return trusted.pem;
    }

    void replace(String pem) throws TrustException {
        trusted = read(pem);
    }

    private static Trusted read(String pem) throws TrustException {
        return new Trusted(pem, paths(pem));
    }

    /** Returns the JDK's standard path validation for these roots. */
    static X509ExtendedTrustManager paths(String pem) throws TrustException {
        return CertificatePaths.to(Pem.certificates(pem));
    }

    private CertificateHolder ofCluster(X509Certificate[] chain) throws CertificateException {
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

    private void manager(X509Certificate[] chain) throws CertificateException {
        if (!(ofCluster(chain) instanceof Subject subject)) {
            throw new CertificateException("the server did not present a node certificate");
        }
        if (subject.role() != Node.Role.MANAGER) {
            throw new CertificateException("node " + subject.node() + " is not a manager");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        trusted.paths.checkClientTrusted(chain, authType, engine);
        ofCluster(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        trusted.paths.checkServerTrusted(chain, authType, engine);
        manager(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        trusted.paths.checkClientTrusted(chain, authType, socket);
        ofCluster(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        trusted.paths.checkServerTrusted(chain, authType, socket);
        manager(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        trusted.paths.checkClientTrusted(chain, authType);
        ofCluster(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        trusted.paths.checkServerTrusted(chain, authType);
        manager(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trusted.paths.getAcceptedIssuers();
    }
}
