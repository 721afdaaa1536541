package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Trust;
import io.stackctl.inspect.Fields;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;

/** Describes the cluster's root certificate. {@code docker node ls} compares it with each node's root certificate. */
final class TrustRoot {
    private TrustRoot() {}

    static Fields of(Trust trust) {
        var fields = new Fields().text("TrustRoot", trust.root());
        try {
            var root = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(trust.root().getBytes(StandardCharsets.US_ASCII)));
            var encoder = Base64.getEncoder();
            return fields.text(
                            "CertIssuerSubject",
                            encoder.encodeToString(
                                    root.getSubjectX500Principal().getEncoded()))
                    .text(
                            "CertIssuerPublicKey",
                            encoder.encodeToString(root.getPublicKey().getEncoded()));
        } catch (CertificateException unreadable) {
            throw new IllegalStateException("the cluster's root certificate cannot be parsed", unreadable);
        }
    }
}
