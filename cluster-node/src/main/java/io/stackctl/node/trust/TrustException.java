package io.stackctl.node.trust;

/** Thrown if a certificate, key, token or signing request is unusable. The message is suitable for users. */
public final class TrustException extends Exception {
    private static final long serialVersionUID = 1;

    public TrustException(String message) {
        super(message);
    }

    public TrustException(String message, Throwable cause) {
        super(message, cause);
    }
}
