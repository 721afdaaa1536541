package io.stackctl.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The client's side of PostgreSQL's SCRAM-SHA-256 authentication. It does not verify the server. */
final class ScramLogin {
    private static final int SASL = 10;
    private static final int SASL_CONTINUE = 11;

    private final String password;
    private final String first = "n=,r=" + UUID.randomUUID();

    ScramLogin(String password) {
        this.password = password;
    }

    /** Returns the response to an authentication message, or no bytes if it needs none. */
    byte[] respond(byte[] request) {
        return switch (ByteBuffer.wrap(request).getInt()) {
            case SASL -> message("SCRAM-SHA-256\0\0\0\0" + (char) (first.length() + 3) + "n,," + first);
            case SASL_CONTINUE -> message(prove(new String(request, 4, request.length - 4, UTF_8)));
            default -> new byte[0];
        };
    }

    /** The challenge is {@code r=NONCE,s=SALT,i=ITERATIONS}. */
    private String prove(String challenge) {
        var fields = challenge.split(",", -1);
        var salt = Base64.getDecoder().decode(fields[1].substring(2));
        var derivation = new PBEKeySpec(password.toCharArray(), salt, Integer.parseInt(fields[2].substring(2)), 256);
        var response = "c=biws," + fields[0];
        try {
            var salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(derivation);
            var key = hmac(salted.getEncoded(), "Client Key");
            var proof = hmac(
                    MessageDigest.getInstance("SHA-256").digest(key), String.join(",", first, challenge, response));
            for (int index = 0; index < proof.length; index++) {
                proof[index] ^= key[index];
            }
            return response + ",p=" + Base64.getEncoder().encodeToString(proof);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(UTF_8));
    }

    private static byte[] message(String text) {
        var body = text.getBytes(UTF_8);
        return ByteBuffer.allocate(body.length + 5)
                .put((byte) 'p')
                .putInt(body.length + 4)
                .put(body)
                .array();
    }
}
