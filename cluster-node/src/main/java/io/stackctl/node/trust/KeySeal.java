package io.stackctl.node.trust;

import java.util.Optional;

/** Encrypts a manager's private key on disk while autolock is on. */
public interface KeySeal {
    /** Encrypts nothing. Keys are protected only by file permissions. */
    KeySeal NONE = new KeySeal() {
        @Override
        public Optional<byte[]> seal(byte[] key) {
            return Optional.empty();
        }

        @Override
        public Optional<byte[]> open(byte[] sealed) {
            return Optional.empty();
        }

        @Override
        public boolean isCurrent(byte[] sealed) {
            return false;
        }
    };

    /** Encrypts the key. Returns empty if the key is to be stored unencrypted. */
    Optional<byte[]> seal(byte[] key);

    /** Decrypts the key. Returns empty if the data was modified or its data key is not available. */
    Optional<byte[]> open(byte[] sealed);

    /** Returns whether {@code sealed} is encrypted with the data key that {@link #seal} currently uses. */
    boolean isCurrent(byte[] sealed);
}
