package io.stackctl.node.store;

/** Exits the process when continuing would mean a partial state or a skipped entry. */
public interface FatalExit {
    /** May return, so the caller must do nothing further afterwards. {@code reason} is a message for the operator. */
    void exit(String reason, Throwable cause);
}
