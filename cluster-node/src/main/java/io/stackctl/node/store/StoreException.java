package io.stackctl.node.store;

/** The store cannot start or continue because of its data, disk or key. The message is meant for the operator. */
public final class StoreException extends Exception {
    private static final long serialVersionUID = 1;

    public StoreException(String message) {
        super(message);
    }

    public StoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
