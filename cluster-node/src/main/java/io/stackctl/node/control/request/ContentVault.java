package io.stackctl.node.control.request;

import io.stackctl.cluster.Bytes;
import io.stackctl.spec.ContentVersion;
import io.stackctl.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts secrets with a cluster key, and computes the versions of secrets and configs.
 *
 * <p>The encrypted form is a 12-byte nonce followed by the AES-256-GCM ciphertext. The secret's name is the associated
 * data, so one secret's value cannot be moved to another name.
 */
public final class ContentVault {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final SecureRandom random = new SecureRandom();
    private final byte[] sealingKey;
    private final byte[] versionKey;

    /**
     * Creates a vault.
     *
     * @param contentKey the cluster's 32-byte key, from which a separate key is derived for each purpose
     */
    public ContentVault(Bytes contentKey) {
        this.sealingKey = deriveKey(contentKey, "seal secrets");
        this.versionKey = deriveKey(contentKey, "version secrets");
    }

    /** Generates the content key for a new cluster. */
    public static Bytes newKey() {
        var key = new byte[32];
        new SecureRandom().nextBytes(key);
        return Bytes.of(key);
    }

    public ContentVersion secretVersion(String name, byte[] content) {
        var mac = hmac(versionKey);
        mac.update(name.getBytes(StandardCharsets.UTF_8));
        mac.update((byte) 0);
        return new ContentVersion(HexFormat.of().formatHex(mac.doFinal(content)));
    }

    public static ContentVersion configVersion(byte[] content) {
        return new ContentVersion(Sha256.hex(content));
    }

    public Bytes seal(String name, byte[] content) {
        var nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            var sealed = cipher(Cipher.ENCRYPT_MODE, name, nonce).doFinal(content);
            var envelope = Arrays.copyOf(nonce, NONCE_BYTES + sealed.length);
            System.arraycopy(sealed, 0, envelope, NONCE_BYTES, sealed.length);
            return Bytes.of(envelope);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM encryption failed", e);
        }
    }

    /** Decrypts a secret. Ciphertext that was modified, or belongs to another name or cluster, indicates a bug. */
    public byte[] open(String name, Bytes sealed) {
        var envelope = sealed.toArray();
        try {
            return cipher(Cipher.DECRYPT_MODE, name, Arrays.copyOf(envelope, NONCE_BYTES))
                    .doFinal(envelope, NONCE_BYTES, envelope.length - NONCE_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot decrypt secret " + name + " with the cluster's key", e);
        }
    }

    private Cipher cipher(int mode, String name, byte[] nonce) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(sealingKey, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(name.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    private static byte[] deriveKey(Bytes key, String purpose) {
        return hmac(key.toArray()).doFinal(purpose.getBytes(StandardCharsets.UTF_8));
    }

    private static Mac hmac(byte[] key) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }
}
