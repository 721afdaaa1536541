package io.stackctl.node.trust;

import java.io.IOException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/** A newly generated key and its certificate signing request. The key never leaves the node. */
public final class SigningRequest {
    private static final X500Principal PLACEHOLDER_SUBJECT = new X500Principal("CN=node");

    private final KeyPair keys;
    private final byte[] encoded;

    private SigningRequest(KeyPair keys, byte[] encoded) {
        this.keys = keys;
        this.encoded = encoded;
    }

    public static SigningRequest create() {
        var keys = Signing.newKey();
        return new SigningRequest(keys, encoded(PLACEHOLDER_SUBJECT, keys.getPublic(), keys.getPrivate()));
    }

    static byte[] encoded(X500Principal name, PublicKey key, PrivateKey privateKey) {
        try {
            var signer = new JcaContentSignerBuilder(Signing.algorithm(privateKey)).build(privateKey);
            return new JcaPKCS10CertificationRequestBuilder(name, key)
                    .build(signer)
                    .getEncoded();
        } catch (OperatorCreationException | IOException e) {
            throw new IllegalStateException("cannot create the signing request", e);
        }
    }

    /** The request in PKCS #10 format. */
    public byte[] encoded() {
        return encoded.clone();
    }

    /** Pairs the certificate issued for this request with its key. */
    public NodeCertificate withCertificate(String chain) throws TrustException {
        return NodeCertificate.of(keys.getPrivate(), chain);
    }

    /** The private key, for certificates that are not node certificates. */
    PrivateKey key() {
        return keys.getPrivate();
    }
}
