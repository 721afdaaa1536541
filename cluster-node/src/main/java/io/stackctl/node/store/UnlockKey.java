package io.stackctl.node.store;

import io.stackctl.cluster.Bytes;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;

/**
 * Decrypts the data keys of a locked manager. Uses Docker's format: {@code SWMKEY-1-} followed by the key in base64.
 *
 * @param key {@link DataCipher#KEY_BYTES} bytes
 */
public record UnlockKey(Bytes key) {
    private static final String PREFIX = "SWMKEY-1-";

    public UnlockKey {
        if (key.size() != DataCipher.KEY_BYTES) {
            throw new IllegalArgumentException("an unlock key must have " + DataCipher.KEY_BYTES + " bytes");
        }
    }

    /** Generates a random key. */
    public static UnlockKey create() {
        return new UnlockKey(Bytes.of(random()));
    }

    static byte[] random() {
        var key = new byte[DataCipher.KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return key;
    }

    /** Returns empty if the text is not an unlock key. */
    public static Optional<UnlockKey> parse(String text) {
        var line = text.strip();
        if (!line.startsWith(PREFIX)) {
            return Optional.empty();
        }
        try {
            var key = Base64.getDecoder().decode(line.substring(PREFIX.length()));
            return key.length == DataCipher.KEY_BYTES ? Optional.of(new UnlockKey(Bytes.of(key))) : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    /** Returns the key in the form shown to users. */
    public String text() {
        return PREFIX + Base64.getEncoder().withoutPadding().encodeToString(key.toArray());
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return PREFIX + "***";
    }
}
