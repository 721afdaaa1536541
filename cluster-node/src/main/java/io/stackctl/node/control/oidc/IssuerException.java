package io.stackctl.node.control.oidc;

import java.io.Serial;

/** Thrown when a token cannot be verified because its issuer's keys are unavailable. */
final class IssuerException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final boolean throttled;

    IssuerException(Exception cause, boolean throttled) {
        super(cause.getMessage(), cause);
        this.throttled = throttled;
    }

    /** Whether the request to the issuer was skipped because of the rate limit. */
    boolean throttled() {
        return throttled;
    }
}
