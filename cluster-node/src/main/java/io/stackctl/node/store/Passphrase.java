package io.stackctl.node.store;

import io.stackctl.node.limits.DisasterRecoveryLimits;
import java.security.GeneralSecurityException;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** The passphrase that encrypts a backup. */
public record Passphrase(String text) {
    public Passphrase {
        if (text.length() < DisasterRecoveryLimits.MIN_PASSPHRASE_LENGTH) {
            throw new IllegalArgumentException("the passphrase must have at least "
                    + DisasterRecoveryLimits.MIN_PASSPHRASE_LENGTH + " characters");
        }
        if (text.length() > DisasterRecoveryLimits.MAX_PASSPHRASE_LENGTH) {
            throw new IllegalArgumentException(
                    "the passphrase must have at most " + DisasterRecoveryLimits.MAX_PASSPHRASE_LENGTH + " characters");
        }
    }

    /**
     * Derives the key. Deliberately slow, in proportion to the rounds, to slow down guessing by anyone who has the
     * file.
     */
    byte[] key(byte[] salt, int rounds) {
        var spec = new PBEKeySpec(text.toCharArray(), salt, rounds, DataCipher.KEY_BYTES * Byte.SIZE);
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(spec)
                    .getEncoded();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("PBKDF2 is not available", impossible);
        } finally {
            spec.clearPassword();
        }
    }

    @Override
    public String toString() {
        return "***";
    }
}
