package io.stackctl.wire.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates trust managers that use the JDK's certificate path validation. */
public final class CertificatePaths {
    private CertificatePaths() {}

    /** Returns a trust manager that trusts the given roots. */
    public static X509ExtendedTrustManager trusting(List<X509Certificate> roots) {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (int index = 0; index < roots.size(); index++) {
                store.setCertificateEntry("root-" + index, roots.get(index));
            }
            return trustManager(store);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot create a trust store for the root certificates", e);
        }
    }

    /** Returns a trust manager that trusts the JDK's default roots. */
    public static X509ExtendedTrustManager trustingPlatformRoots() throws GeneralSecurityException {
        return trustManager(null);
    }

    private static X509ExtendedTrustManager trustManager(@Nullable KeyStore store) throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return Stream.of(factory.getTrustManagers())
                .filter(X509ExtendedTrustManager.class::isInstance)
                .map(X509ExtendedTrustManager.class::cast)
                .findFirst()
                .orElseThrow();
    }
}
