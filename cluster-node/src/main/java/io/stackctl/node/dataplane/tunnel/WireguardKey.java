package io.stackctl.node.dataplane.tunnel;

import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.interfaces.XECPrivateKey;
import java.security.interfaces.XECPublicKey;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * This node's WireGuard key pair. The private key exists only in memory and in the kernel. This is not a record, whose
 * {@code toString} would reveal the key.
 */
final class WireguardKey {
    private static final int BYTES = 32;

    /** 32 bytes in base64. */
    private static final Pattern KEY_PATTERN = Pattern.compile("[A-Za-z0-9+/]{43}=");

    private final String privateKey;
    private final String publicKey;

    /** Both keys are in the format that {@code wg} prints. */
    WireguardKey(String privateKey, String publicKey) {
        this.privateKey = privateKey;
        this.publicKey = publicKey;
    }

    static WireguardKey generate() {
        try {
            var pair = KeyPairGenerator.getInstance("X25519").generateKeyPair();
            var scalar = ((XECPrivateKey) pair.getPrivate()).getScalar().orElseThrow();
            var number = ((XECPublicKey) pair.getPublic()).getU().toByteArray();
            // The number is big-endian, and the key is little-endian.
            var point = new byte[BYTES];
            for (int i = 0; i < Math.min(BYTES, number.length); i++) {
                point[i] = number[number.length - 1 - i];
            }
            return new WireguardKey(
                    Base64.getEncoder().encodeToString(scalar),
                    Base64.getEncoder().encodeToString(point));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("this Java runtime does not support X25519", impossible);
        }
    }

    /** Whether the text is a well-formed key that is safe to pass to a program. */
    static boolean isKey(String text) {
        return KEY_PATTERN.matcher(text).matches();
    }

    /** The private key, to be passed only to the kernel. */
    String privateKey() {
        return privateKey;
    }

    /** The public key. */
    String publicKey() {
        return publicKey;
    }
}
