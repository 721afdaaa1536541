package io.stackctl.cluster;

/**
 * Generates object IDs. Only the proposer of a transaction generates IDs; other managers receive them in its changes.
 */
public interface Ids {
    /** Returns a unique ID: 25 base-36 characters in a real cluster, a counter in simulations. */
    String next();
}
