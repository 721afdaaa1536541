package io.stackctl.node.control.request;

import io.stackctl.cluster.Bytes;
import io.stackctl.spec.ContentVersion;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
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
    private static final int NONCE = 12;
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
        this.sealingKey = derived(contentKey, "seal secrets");
        this.versionKey = derived(contentKey, "version secrets");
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
        try {
            return new ContentVersion(HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(content)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public Bytes seal(String name, byte[] content) {
        var nonce = new byte[NONCE];
        random.nextBytes(nonce);
        try {
            var sealed = cipher(Cipher.ENCRYPT_MODE, name, nonce).doFinal(content);
            var whole = Arrays.copyOf(nonce, NONCE + sealed.length);
            System.arraycopy(sealed, 0, whole, NONCE, sealed.length);
            return Bytes.of(whole);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM encryption failed", e);
        }
    }

    /** Decrypts a secret. Ciphertext that was modified, or belongs to another name or cluster, indicates a bug. */
    public byte[] open(String name, Bytes sealed) {
        var whole = sealed.toArray();
        try {
            return cipher(Cipher.DECRYPT_MODE, name, Arrays.copyOf(whole, NONCE))
                    .doFinal(whole, NONCE, whole.length - NONCE);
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

    private static byte[] derived(Bytes key, String use) {
        return hmac(key.toArray()).doFinal(use.getBytes(StandardCharsets.UTF_8));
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
