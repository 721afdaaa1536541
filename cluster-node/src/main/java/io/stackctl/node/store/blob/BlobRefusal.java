package io.stackctl.node.store.blob;

import java.io.IOException;

/** Thrown when the store does not accept a blob. The message is meant for the user. */
public final class BlobRefusal extends IOException {
    private static final long serialVersionUID = 1;

    /** Whether a retry can help. */
    public enum Kind {
        /** The disk is full, or the blob exceeds a limit. */
        NO_ROOM,
        /** Another transfer is writing the blob, or has changed its offset. */
        BUSY,
        /** The bytes do not match the digest, and were discarded. */
        DAMAGED
    }

    private final Kind kind;

    BlobRefusal(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
