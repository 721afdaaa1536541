package io.stackctl.wire.engine;

/** Thrown when a client sends an invalid or unsupported spec. The message is Docker's where Docker has one. */
public final class SpecException extends Exception {
    private static final long serialVersionUID = 1;

    /** Docker reports each kind with a different status or prefix. */
    public enum Kind {
        /** The request cannot be decoded into a spec. */
        MALFORMED,
        CONSTRAINT_WITHOUT_OPERATOR,
        INVALID
    }

    private final Kind kind;

    public SpecException(String message) {
        this(Kind.INVALID, message);
    }

    SpecException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
