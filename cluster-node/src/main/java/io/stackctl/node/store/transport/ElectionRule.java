package io.stackctl.node.store.transport;

/** Decides which peers may help this manager to become the leader. */
public interface ElectionRule {
    /**
     * Whether this manager may count the peer's vote, or accept a leadership transfer from it.
     *
     * @param readsFormat the newest log format that the peer reports it can read; 0 if it reports none
     */
    boolean acceptsSupport(String peer, int readsFormat);
}
