package io.stackctl.node.trust;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.Trust;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.Date;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Proves that a signing request comes from a node whose certificate has expired. TLS rejects that certificate, so the
 * request carries it and is signed with its key. A join token alone is not enough to take over a node's identity.
 *
 * @param chain the expired certificate and its chain, as PEM
 * @param proof the signature over the signing request, made with the expired certificate's key
 */
public record Readmission(String chain, Bytes proof) {
    private static final byte[] SIGNATURE_PREFIX =
            "stackctl: another certificate for ".getBytes(StandardCharsets.US_ASCII);

    static Readmission of(NodeCertificate expired, byte[] signingRequest) {
        return new Readmission(expired.chainAsPem(), Bytes.of(sign(expired.key(), signingRequest)));
    }

    /**
     * Verifies the proof and returns the node's identity.
     *
     * @throws TrustException if this cluster did not issue the certificate, or its owner did not sign the request
     */
    public Subject verify(byte[] signingRequest, Trust trust, ClusterId cluster) throws TrustException {
        var certificates = Pem.certificates(chain);
        var leaf = certificates.getFirst();
        var subject = Subject.of(leaf);
        if (!subject.cluster().equals(cluster) || !chainedTo(trust.trustedRoots(), certificates)) {
            throw new TrustException("the expired certificate was not issued by this swarm");
        }
        if (!isSigned(leaf.getPublicKey(), signingRequest)) {
            throw new TrustException("the request does not come from node " + subject.node());
        }
        return subject;
    }

    /** Returns whether the certificate chained to one of the roots at the moment it expired. */
    private static boolean chainedTo(String roots, List<X509Certificate> chain) throws TrustException {
        var leaf = chain.getFirst();
        var target = new X509CertSelector();
        target.setCertificate(leaf);
        var anchors = Pem.certificates(roots).stream()
                .map(root -> new TrustAnchor(root, null))
                .collect(Collectors.toSet());
        try {
            var path = new PKIXBuilderParameters(anchors, target);
            path.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
            path.setRevocationEnabled(false);
            path.setDate(Date.from(leaf.getNotAfter().toInstant()));
            CertPathBuilder.getInstance("PKIX").build(path);
            return true;
        } catch (GeneralSecurityException noPath) {
            return false;
        }
    }

    private static byte[] sign(PrivateKey key, byte[] signingRequest) {
        try {
            var signer = Signature.getInstance(Signing.algorithm(key));
            signer.initSign(key);
            signer.update(SIGNATURE_PREFIX);
            signer.update(signingRequest);
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign with the node's own key", e);
        }
    }

    private boolean isSigned(PublicKey key, byte[] signingRequest) {
        try {
            var verifier = Signature.getInstance(Signing.algorithm(key));
            verifier.initVerify(key);
            verifier.update(SIGNATURE_PREFIX);
            verifier.update(signingRequest);
            return verifier.verify(proof.toArray());
        } catch (GeneralSecurityException notASignature) {
            return false;
        }
    }
}
