package io.stackctl.node.trust;

import io.stackctl.wire.tls.CertificatePaths;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Trusts external servers whose certificates chain to the cluster's root or to a system root. */
final class ExternalServerTrust extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager roots;
    private final X509ExtendedTrustManager platform;

    ExternalServerTrust(X509ExtendedTrustManager roots) throws GeneralSecurityException {
        this.roots = roots;
        this.platform = CertificatePaths.trustingPlatformRoots();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        try {
            roots.checkServerTrusted(chain, authType, socket);
        } catch (CertificateException notClusterIssued) {
            platform.checkServerTrusted(chain, authType, socket);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        try {
            roots.checkServerTrusted(chain, authType, engine);
        } catch (CertificateException notClusterIssued) {
            platform.checkServerTrusted(chain, authType, engine);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        try {
            roots.checkServerTrusted(chain, authType);
        } catch (CertificateException notClusterIssued) {
            platform.checkServerTrusted(chain, authType);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        throw new CertificateException("this trust manager does not accept clients");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        throw new CertificateException("this trust manager does not accept clients");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("this trust manager does not accept clients");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return roots.getAcceptedIssuers();
    }
}
