package io.stackctl.text;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** SHA-256 without the checked exception, which cannot occur because every Java runtime has the algorithm. */
public final class Sha256 {
    private Sha256() {}

    /** Returns a digest for content that arrives in parts. */
    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java runtime has SHA-256", impossible);
        }
    }

    public static byte[] of(byte[] content) {
        return newDigest().digest(content);
    }

    /** Returns the digest as 64 lowercase hexadecimal digits. */
    public static String hex(byte[] content) {
        return HexFormat.of().formatHex(of(content));
    }
}
