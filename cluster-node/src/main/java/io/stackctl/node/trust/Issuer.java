package io.stackctl.node.trust;

import java.time.Duration;
import java.time.Instant;

/** Issues certificates, as the cluster's own CA or an external CA. */
public interface Issuer {
    /**
     * Issues a certificate for the request's key, with the subject that the caller specifies.
     *
     * @param request a PKCS #10 request, whose subject is ignored
     * @param validity the validity from {@code now}, capped at the CA's own expiry
     * @return the certificate and its chain, as PEM
     * @throws TrustException if the request cannot be signed
     */
    String issue(byte[] request, CertificateHolder holder, Duration validity, Instant now) throws TrustException;
}
