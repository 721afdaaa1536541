package io.stackctl.node.trust;

import io.stackctl.wire.tls.PemBlock;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads and writes certificates and keys as PEM. */
final class Pem {
    private static final String SEALED = "STACKCTL SEALED PRIVATE KEY";

    private Pem() {}

    /** Encodes a PKCS #10 signing request. */
    static String request(byte[] encoded) {
        return PemBlock.write("CERTIFICATE REQUEST", encoded);
    }

    static String certificates(List<X509Certificate> chain) {
        var text = new StringBuilder();
        for (var certificate : chain) {
            try {
                text.append(PemBlock.write(PemBlock.CERTIFICATE, certificate.getEncoded()));
            } catch (CertificateEncodingException e) {
                throw new IllegalStateException("cannot encode a parsed certificate", e);
            }
        }
        return text.toString();
    }

    static List<X509Certificate> certificates(String text) throws TrustException {
        var certificates = new ArrayList<X509Certificate>();
        try {
            var factory = CertificateFactory.getInstance("X.509");
            for (var der : blocks(PemBlock.CERTIFICATE, text)) {
                certificates.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der)));
            }
        } catch (CertificateException e) {
            throw new TrustException("cannot parse the certificate: " + e.getMessage(), e);
        }
        if (certificates.isEmpty()) {
            throw new TrustException("no PEM-encoded certificate found");
        }
        return certificates;
    }

    static String key(PrivateKey key) {
        return PemBlock.write(PemBlock.KEY, key.getEncoded());
    }

    static String sealedKey(byte[] sealed) {
        return PemBlock.write(SEALED, sealed);
    }

    /** Reads a key that {@link #sealedKey} wrote; empty if there is none. */
    static Optional<byte[]> sealedKey(String text) throws TrustException {
        return blocks(SEALED, text).stream().findFirst();
    }

    /** Reads an EC or RSA key in PKCS #8 format. */
    static PrivateKey key(String text) throws TrustException {
        var blocks = blocks(PemBlock.KEY, text);
        if (blocks.size() != 1) {
            throw new TrustException(
                    text.contains("EC PRIVATE KEY") || text.contains("RSA PRIVATE KEY")
                            ? "the key is not in PKCS #8 format; convert it with: openssl pkcs8 -topk8 -nocrypt"
                            : "expected exactly one PEM-encoded private key (PKCS #8, unencrypted)");
        }
        return key(blocks.getFirst());
    }

    static PrivateKey key(byte[] pkcs8) throws TrustException {
        return key("EC", pkcs8)
                .or(() -> key("RSA", pkcs8))
                .orElseThrow(() -> new TrustException("the private key is neither an EC nor an RSA key"));
    }

    /** Returns empty if the key uses another algorithm. */
    private static Optional<PrivateKey> key(String algorithm, byte[] pkcs8) {
        try {
            return Optional.of(KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
        } catch (GeneralSecurityException otherAlgorithm) {
            return Optional.empty();
        }
    }

    private static List<byte[]> blocks(String label, String text) throws TrustException {
        try {
            return PemBlock.read(text).stream()
                    .filter(block -> block.label().equals(label))
                    .map(PemBlock::bytes)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new TrustException("cannot parse a PEM block: " + e.getMessage(), e);
        }
    }
}
