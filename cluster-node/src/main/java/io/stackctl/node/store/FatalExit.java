package io.stackctl.node.store;

/** Exits the process when continuing would mean a partial state or a skipped entry. */
public interface FatalExit {
    /**
     * May return to the caller, which must then not continue its work. {@code reason} is a message for the operator.
     */
    void exit(String reason, Throwable cause);
}
