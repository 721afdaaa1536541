package io.stackctl.node.store.transport;

/** Decides which peers may help this manager to become the leader. */
public interface ElectionRule {
    /**
     * Whether this manager may count the peer's vote, or take over its leadership.
     *
     * @param readsFormat the newest log format that the peer says it reads; 0 if it does not say
     */
    boolean acceptsSupport(String peer, int readsFormat);
}
