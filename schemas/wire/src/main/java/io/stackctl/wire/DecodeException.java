package io.stackctl.wire;

/**
 * Thrown when bytes or a message cannot be decoded because they are corrupt, incomplete or written by a newer version.
 */
public final class DecodeException extends Exception {
    private static final long serialVersionUID = 1;

    public DecodeException(String message) {
        super(message);
    }

    public DecodeException(String message, Throwable cause) {
        super(message, cause);
    }

    /**
     * Creates the exception for data from a newer version. {@code subject} is the subject of the sentence, such as "a
     * change of an unknown kind".
     */
    public static DecodeException fromNewerVersion(String subject) {
        return new DecodeException(subject + " was written by a newer version of stackctl: upgrade this node");
    }
}
