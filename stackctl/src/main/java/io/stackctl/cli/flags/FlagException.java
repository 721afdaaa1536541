package io.stackctl.cli.flags;

import java.io.Serial;

/** An invalid flag value. The message says what is wrong and what is expected. */
public final class FlagException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    FlagException(String message) {
        super(message);
    }
}
