package io.stackctl.node.trust;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A node's certificate with its key and chain.
 *
 * @param chain starts with the node's own certificate
 */
public record NodeCertificate(PrivateKey key, List<X509Certificate> chain, Subject subject) {
    private static final double MIN_RENEWAL_FRACTION = 0.5;
    private static final double MAX_RENEWAL_FRACTION = 0.8;

    public NodeCertificate {
        chain = List.copyOf(chain);
    }

    /**
     * Pairs a certificate chain with its key.
     *
     * @throws TrustException if it is not a node certificate or does not match the key
     */
    public static NodeCertificate of(PrivateKey key, String chain) throws TrustException {
        var certificates = Pem.certificates(chain);
        var leaf = certificates.getFirst();
        if (!Signing.isKeyPair(key, leaf.getPublicKey())) {
            throw new TrustException("the certificate does not match this node's key");
        }
        return new NodeCertificate(key, certificates, Subject.of(leaf));
    }

    public NodeId node() {
        return subject.node();
    }

    public ClusterId cluster() {
        return subject.cluster();
    }

    public Node.Role role() {
        return subject.role();
    }

    public Instant expires() {
        return chain.getFirst().getNotAfter().toInstant();
    }

    /** Returns whether the certificate chains to this root. */
    boolean chainsTo(String root) {
        try {
            ClusterRoots.validatorFor(root).checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
            return true;
        } catch (CertificateException | TrustException untrusted) {
            return false;
        }
    }

    /** Returns the expiry of the first certificate in a PEM chain. */
    public static Instant expires(String chain) throws TrustException {
        return Pem.certificates(chain).getFirst().getNotAfter().toInstant();
    }

    public boolean isValidAt(Instant time) {
        return time.isBefore(expires());
    }

    /**
     * Returns a random time between 50% and 80% of the lifetime, so that nodes of the same age do not all renew at
     * once.
     */
    Instant renewAt(RandomGenerator random) {
        var issued = chain.getFirst().getNotBefore().toInstant().plus(Authority.BACKDATE);
        var from = issued.isBefore(expires()) ? issued : expires();
        var validity = Duration.between(from, expires());
        double fraction = random.nextDouble(MIN_RENEWAL_FRACTION, MAX_RENEWAL_FRACTION);
        return from.plusMillis((long) (validity.toMillis() * fraction));
    }

    String chainAsPem() {
        return Pem.certificates(chain);
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "NodeCertificate[" + subject + ", until " + expires() + "]";
    }
}
