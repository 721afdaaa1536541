package io.stackctl.cli.listing;

import java.io.Serial;

/** Thrown when a {@code --filter} flag is malformed or not supported by the list. */
public final class FilterException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    FilterException(String message) {
        super(message);
    }
}
