package io.stackctl.wire.engine;

/** Thrown when a client sends an invalid or unsupported spec. The message is Docker's where Docker has one. */
public final class SpecException extends Exception {
    private static final long serialVersionUID = 1;

    public SpecException(String message) {
        super(message);
    }
}
