package io.stackctl.wire.web;

import io.stackctl.wire.PastedSecrets;
import io.stackctl.wire.tls.PemBlock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Adds the host's CA certificates to those of the bundled Java runtime, which {@code update-ca-certificates} does not
 * update.
 */
final class HostCertificates {
    /** The CA bundle paths of Debian and Alpine, RHEL, SUSE, and macOS. */
    static final List<Path> BUNDLES = List.of(
            Path.of("/etc/ssl/certs/ca-certificates.crt"),
            Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
            Path.of("/etc/ssl/ca-bundle.pem"),
            Path.of("/etc/ssl/cert.pem"));

    private static final String VARIABLE = "SSL_CERT_FILE";
    private static final int MAX_BUNDLE_BYTES = 8 * 1024 * 1024;

    private HostCertificates() {}

    /** Reads the file that {@code SSL_CERT_FILE} names, or else the first of the bundles that exists. */
    static SSLSocketFactory socketFactory(Map<String, String> environment, List<Path> bundles) throws IOException {
        try {
            var trusted = new ArrayList<>(readHostBundle(environment.getOrDefault(VARIABLE, ""), bundles));
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            for (var manager : factory.getTrustManagers()) {
                if (manager instanceof X509TrustManager runtime) {
                    trusted.addAll(List.of(runtime.getAcceptedIssuers()));
                }
            }
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int index = 0; index < trusted.size(); index++) {
                store.setCertificateEntry(Integer.toString(index), trusted.get(index));
            }
            factory.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, factory.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException failure) {
            throw new IOException("cannot load the CA certificates: " + failure.getMessage(), failure);
        }
    }

    private static List<Certificate> readHostBundle(String configuredPath, List<Path> bundles)
            throws IOException, CertificateException {
        if (configuredPath.isEmpty()) {
            var bundle = bundles.stream().filter(HostCertificates::isReadable).findFirst();
            return bundle.isPresent() ? read(bundle.get()) : List.of();
        }
        var found = isReadable(Path.of(configuredPath)) ? read(Path.of(configuredPath)) : List.<Certificate>of();
        if (found.isEmpty()) {
            throw new IOException("$" + VARIABLE + " must name a readable file of PEM certificates: "
                    + PastedSecrets.hide(configuredPath, List.of(configuredPath)));
        }
        return found;
    }

    private static boolean isReadable(Path file) {
        return Files.isRegularFile(file) && Files.isReadable(file);
    }

    private static List<Certificate> read(Path file) throws IOException, CertificateException {
        var factory = CertificateFactory.getInstance("X.509");
        var found = new ArrayList<Certificate>();
        try (var input = Files.newInputStream(file)) {
            for (var block :
                    PemBlock.read(new String(input.readNBytes(MAX_BUNDLE_BYTES), StandardCharsets.ISO_8859_1))) {
                try {
                    if (block.label().equals(PemBlock.CERTIFICATE)) {
                        found.add(factory.generateCertificate(new ByteArrayInputStream(block.bytes())));
                    }
                } catch (CertificateException | IllegalArgumentException _) {
                    // A certificate that Java cannot parse must not disable the others.
                }
            }
        }
        return found;
    }
}
