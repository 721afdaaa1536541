package io.stackctl.node.store;

import io.stackctl.cluster.Bytes;
import io.stackctl.text.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/*
 * AES-GCM with random nonces is limited to 2^32 messages per key, which a store reaches after years of writing. So the
 * key at rest never encrypts directly: each process derives keys from it with HKDF and a random salt, and picks a new
 * salt after MAX_MESSAGES_PER_KEY messages. The salt is stored with each message.
 */
/** Encrypts and authenticates byte strings with AES-256-GCM. Thread-safe. */
final class DataCipher implements DataCiphers {
    static final int KEY_BYTES = 32;
    static final int ID_BYTES = 8;
    private static final String ALGORITHM = "AES/GCM/NoPadding";
    private static final int SALT_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    /** The size of a key encrypted with another key. */
    static final int ENCRYPTED_KEY_BYTES = SALT_BYTES + NONCE_BYTES + KEY_BYTES + TAG_BITS / 8;

    private static final byte[] PURPOSE = "stackctl raft data".getBytes(StandardCharsets.US_ASCII);

    private record DerivedKey(Bytes salt, SecretKey key) {}

    private final SecretKey root;
    private final byte[] id;
    private final SecureRandom random = new SecureRandom();
    private Optional<DerivedKey> encryptionKey = Optional.empty();
    private long encryptedCount;

    /** Reused, because creating a cipher and expanding its key take longer than encrypting a small entry. */
    private @Nullable Cipher encryptor;

    private Optional<DerivedKey> decryptionKey = Optional.empty();

    DataCipher(byte[] key) {
        if (key.length != KEY_BYTES) {
            throw new IllegalArgumentException("a key must have " + KEY_BYTES + " bytes");
        }
        this.root = new SecretKeySpec(key, "HKDF");
        this.id = idOf(key);
    }

    /** Returns an ID that distinguishes keys without revealing anything about them. */
    byte[] id() {
        return id.clone();
    }

    @Override
    public DataCipher current() {
        return this;
    }

    @Override
    public Optional<DataCipher> byId(byte[] keyId) {
        return Arrays.equals(keyId, id) ? Optional.of(this) : Optional.empty();
    }

    @Override
    public byte[] seal(long index, Encoder encoder) {
        return encoder.encode(this);
    }

    /** Encrypts the plaintext and binds it to {@code context}, which must be the same for decryption. */
    synchronized byte[] seal(byte[] context, byte[] plain) {
        var derived = encryptionKey();
        var nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            if (encryptor == null) {
                encryptor = Cipher.getInstance(ALGORITHM);
            }
            var cipher =
                    initialize(encryptor, Cipher.ENCRYPT_MODE, derived, new GCMParameterSpec(TAG_BITS, nonce), context);
            var sealed = ByteBuffer.allocate(SALT_BYTES + NONCE_BYTES + cipher.getOutputSize(plain.length));
            sealed.put(derived.salt.toArray()).put(nonce);
            cipher.doFinal(ByteBuffer.wrap(plain), sealed);
            return sealed.array();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("encryption failed", impossible);
        }
    }

    /** Returns the plaintext, or empty if the data is modified, truncated, or belongs to another context or key. */
    Optional<byte[]> open(byte[] context, ByteBuffer sealed) {
        if (sealed.remaining() < SALT_BYTES + NONCE_BYTES + TAG_BITS / 8) {
            return Optional.empty();
        }
        var salt = new byte[SALT_BYTES];
        var nonce = new byte[NONCE_BYTES];
        sealed.get(salt).get(nonce);
        try {
            var parameters = new GCMParameterSpec(TAG_BITS, nonce);
            var cipher = initialize(
                    Cipher.getInstance(ALGORITHM), Cipher.DECRYPT_MODE, decryptionKey(salt), parameters, context);
            var plain = ByteBuffer.allocate(cipher.getOutputSize(sealed.remaining()));
            cipher.doFinal(sealed, plain);
            return Optional.of(Arrays.copyOf(plain.array(), plain.position()));
        } catch (AEADBadTagException tampered) {
            return Optional.empty();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("decryption failed", impossible);
        }
    }

    private static Cipher initialize(
            Cipher cipher, int mode, DerivedKey derived, AlgorithmParameterSpec parameters, byte[] context)
            throws GeneralSecurityException {
        cipher.init(mode, derived.key, parameters);
        cipher.updateAAD(context);
        return cipher;
    }

    private DerivedKey encryptionKey() {
        if (encryptionKey.isEmpty() || encryptedCount >= StoreLimits.MAX_MESSAGES_PER_KEY) {
            var salt = new byte[SALT_BYTES];
            random.nextBytes(salt);
            encryptionKey = Optional.of(derive(salt));
            encryptedCount = 0;
        }
        encryptedCount++;
        return encryptionKey.get();
    }

    private synchronized DerivedKey decryptionKey(byte[] salt) {
        if (decryptionKey.isEmpty() || !decryptionKey.get().salt.equals(Bytes.of(salt))) {
            decryptionKey = Optional.of(derive(salt));
        }
        return decryptionKey.get();
    }

    private DerivedKey derive(byte[] salt) {
        try {
            var parameters =
                    HKDFParameterSpec.ofExtract().addIKM(root).addSalt(salt).thenExpand(PURPOSE, KEY_BYTES);
            return new DerivedKey(Bytes.of(salt), KDF.getInstance("HKDF-SHA256").deriveKey("AES", parameters));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("cannot derive a key", impossible);
        }
    }

    private static byte[] idOf(byte[] key) {
        var digest = Sha256.newDigest();
        digest.update("stackctl key id".getBytes(StandardCharsets.US_ASCII));
        return Arrays.copyOf(digest.digest(key), ID_BYTES);
    }
}
