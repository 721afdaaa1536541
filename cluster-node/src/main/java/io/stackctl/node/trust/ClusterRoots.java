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
 * names this cluster, because one root may serve several clusters, and that a server is a manager.
 */
final class ClusterRoots extends X509ExtendedTrustManager {
    private final ClusterId cluster;
    private volatile Trusted trusted;

    private record Trusted(String pem, X509ExtendedTrustManager validator) {}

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

    private void requireManager(X509Certificate[] chain) throws CertificateException {
        if (!(requireSameCluster(chain) instanceof Subject subject)) {
            throw new CertificateException("the server did not present a node certificate");
        }
        if (subject.role() != Node.Role.MANAGER) {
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
        requireManager(chain);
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
        requireManager(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        trusted.validator.checkClientTrusted(chain, authType);
        requireSameCluster(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        trusted.validator.checkServerTrusted(chain, authType);
        requireManager(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return trusted.validator.getAcceptedIssuers();
    }
}
