package io.stackctl.cli.client.connection;

import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.wire.tls.CertificatePaths;
import java.io.Serial;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Trusts the managers of one cluster at any address. The certificate must chain to a root from the client certificate
 * file and identify a manager of that cluster. Any other server is rejected with a message for the user.
 */
public final class ManagerTrust extends X509ExtendedTrustManager {
    private static final String MANAGER = "swarm-manager";
    private static final String WORKER = "swarm-worker";

    private final HostAddress.Tcp host;
    private final String cluster;
    private final X509ExtendedTrustManager delegate;

    /** Thrown when the server is not a manager of the expected cluster. */
    static final class UntrustedServerException extends CertificateException {
        @Serial
        private static final long serialVersionUID = 1L;

        private final Reason reason;

        UntrustedServerException(Reason reason, String message) {
            super(message);
            this.reason = reason;
        }

        Reason reason() {
            return reason;
        }
    }

    public ManagerTrust(HostAddress.Tcp host, String cluster, List<X509Certificate> roots) {
        this.host = host;
        this.cluster = cluster;
        this.delegate = CertificatePaths.trusting(roots);
    }

    private void check(X509Certificate[] chain, String authType) throws CertificateException {
        var organization = ClientCertificate.subjectAttribute(chain[0], "O");
        var unit = ClientCertificate.subjectAttribute(chain[0], "OU");
        try {
            // Hostnames are not verified, because the CA vouches for the certificate's subject.
            delegate.checkServerTrusted(chain, authType);
        } catch (CertificateException untrusted) {
            if (!organization.equals(cluster)) {
                throw wrongCluster();
            }
            throw new UntrustedServerException(
                    Reason.REFUSED,
                    host
                            + " is not trusted: its certificate is invalid or does not chain to the root certificate in the "
                            + "client certificate file. If the swarm's root certificate was rotated, create a new client "
                            + "certificate with: stackctl swarm client create (" + untrusted.getMessage()
                            + ")");
        }
        if (!organization.equals(cluster)) {
            throw wrongCluster();
        }
        if (unit.equals(WORKER)) {
            throw new UntrustedServerException(
                    Reason.NO_CLUSTER,
                    "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run"
                            + " this command on a manager node or promote the current node to a manager. (" + host
                            + ")");
        }
        if (!unit.equals(MANAGER)) {
            throw new UntrustedServerException(
                    Reason.REFUSED, host + " is not a swarm manager: its certificate has the role " + unit);
        }
    }

    private UntrustedServerException wrongCluster() {
        return new UntrustedServerException(
                Reason.REFUSED,
                host + " does not belong to swarm " + cluster + ", which issued the client certificate");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        check(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        check(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        throw new CertificateException("the CLI does not accept connections");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        throw new CertificateException("the CLI does not accept connections");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("the CLI does not accept connections");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }
}
