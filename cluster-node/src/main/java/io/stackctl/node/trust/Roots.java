package io.stackctl.node.trust;

import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

/** Validates a root certificate for a cluster, following Docker's rules. */
final class Roots {
    private static final Duration MIN_VALIDITY = Duration.ofDays(365);

    private Roots() {}

    static X509Certificate validate(String pem, String keyAlgorithm, Instant now, Predicate<PublicKey> hasKey)
            throws TrustException {
        var root = validate(pem, now);
        if (!root.getPublicKey().getAlgorithm().equals(keyAlgorithm) || !hasKey.test(root.getPublicKey())) {
            throw new TrustException("the certificate does not match the key");
        }
        return root;
    }

    /** Validates a root certificate without its key. */
    static X509Certificate validate(String pem, Instant now) throws TrustException {
        var certificates = Pem.certificates(pem);
        if (certificates.size() != 1) {
            throw new TrustException("expected exactly one root certificate, found " + certificates.size());
        }
        var root = certificates.getFirst();
        if (root.getBasicConstraints() < 0) {
            throw new TrustException("the certificate is not a CA certificate (CA:TRUE is missing)");
        }
        if (root.getNotAfter().toInstant().isBefore(now.plus(MIN_VALIDITY))) {
            throw new TrustException("the root certificate must be valid for at least one more year, but expires at "
                    + root.getNotAfter().toInstant());
        }
        return root;
    }
}
