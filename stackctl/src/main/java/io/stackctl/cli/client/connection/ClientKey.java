package io.stackctl.cli.client.connection;

import io.stackctl.wire.tls.PemBlock;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;

/*
 * A signing request (RFC 2986, section 4) has only a dozen DER fields, so they are encoded here: the CLI starts faster
 * without an ASN.1 library.
 */
/** A locally generated key that never leaves this host, and its certificate signing request. */
public final class ClientKey {
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int UTF8_STRING = 0x0c;
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;
    private static final int NO_ATTRIBUTES = 0xa0;
    private static final int LONG_FORM = 0x80;

    /** OID 2.5.4.3. */
    private static final byte[] COMMON_NAME = {0x55, 0x04, 0x03};
    /** OID 1.2.840.10045.4.3.2. */
    private static final byte[] ECDSA_WITH_SHA256 = {0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 0x04, 0x03, 0x02};

    private final KeyPair keys;

    private ClientKey(KeyPair keys) {
        this.keys = keys;
    }

    public static ClientKey create() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return new ClientKey(generator.generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK does not support P-256", e);
        }
    }

    /** Returns the PKCS #10 request. Its subject is a placeholder, because the CA chooses the certificate's subject. */
    public byte[] signingRequest() {
        var algorithm = der(SEQUENCE, der(OBJECT_IDENTIFIER, ECDSA_WITH_SHA256));
        var name = der(
                SEQUENCE,
                der(
                        SET,
                        der(
                                SEQUENCE,
                                der(OBJECT_IDENTIFIER, COMMON_NAME),
                                der(UTF8_STRING, "client".getBytes(StandardCharsets.UTF_8)))));
        var requestInfo =
                der(SEQUENCE, der(INTEGER, new byte[1]), name, keys.getPublic().getEncoded(), der(NO_ATTRIBUTES));
        try {
            var signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(keys.getPrivate());
            signature.update(requestInfo);
            return der(SEQUENCE, requestInfo, algorithm, der(BIT_STRING, new byte[1], signature.sign()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK cannot sign with ECDSA", e);
        }
    }

    /** Returns the private key as PKCS #8 in PEM format. */
    String privateKey() {
        return PemBlock.write(PemBlock.KEY, keys.getPrivate().getEncoded());
    }

    /**
     * Encodes a DER value. Values here are short, so the length is either one byte, or a count byte followed by one or
     * two bytes.
     */
    private static byte[] der(int tag, byte[]... parts) {
        int length = 0;
        for (var part : parts) {
            length += part.length;
        }
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < LONG_FORM) {
            out.write(length);
        } else if (length < 1 << Byte.SIZE) {
            out.write(LONG_FORM | 1);
            out.write(length);
        } else {
            out.write(LONG_FORM | 2);
            out.write(length >> Byte.SIZE);
            out.write(length);
        }
        for (var part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }
}
