package io.stackctl.node.control.oidc;

import java.io.Serial;

/** Thrown when a token is rejected. The message is for the job's log, and never contains the token or the content of a rule. */
final class TokenException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    TokenException(String message) {
        super(message);
    }
}
