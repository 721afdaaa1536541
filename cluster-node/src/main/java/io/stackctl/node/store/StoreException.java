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

    /** What to do about Raft data that cannot be repaired. Nodes would refuse an older copy of the only manager's data. */
    static final String REPLACE_DATA =
            "Keep a copy of the daemon's data directory, and empty it. If the other managers have a quorum, run"
                    + " `stackctl node demote` and `stackctl node rm --force` for this node there, and join it again. If they have none, run"
                    + " `stackctl cluster recover` on one of them first. If this is the only manager, run `stackctl cluster restore` with a backup";
}
