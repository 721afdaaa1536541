package io.stackctl.node.store;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Transaction;
import java.util.Optional;

/**
 * The log of transactions and the resulting state. Everything in the state is durable on a quorum of managers.
 *
 * <p>One thread makes one proposal at a time, each computed from the state that the previous proposal produced.
 */
public interface Store extends AutoCloseable {
    /**
     * Receives the store's events. Calls arrive one at a time, in log order, on a store thread that must not block:
     * each method should enqueue a message and return. Any exception is fatal.
     */
    interface Listener {
        /** This manager became the leader. {@link Store#state()} includes all transactions of earlier terms. */
        void leaderStart(long term);

        /** This manager is no longer the leader. Not called when the store is closed. */
        void leaderStop();

        /** A transaction was applied, including during log replay at startup. Not called for stale transactions. */
        void applied(ClusterState before, ClusterState after, Transaction transaction);

        /** The state was replaced from a snapshot, so everything derived from it must be rebuilt. */
        void restored(ClusterState state);
    }

    /**
     * Opens the store. The listener is notified if this manager becomes the leader.
     *
     * @throws StoreException if the data cannot be used; the message gives the cause and the remedy
     */
    void start(Listener listener) throws StoreException;

    /** Returns the state after the last transaction applied here, even after the store is closed. A volatile read. */
    ClusterState state();

    /** The node that this store runs on; empty if it belongs to none. */
    default Optional<NodeId> node() {
        return Optional.empty();
    }

    /**
     * Appends a transaction to the log and waits until it is applied here or its outcome is unknown.
     *
     * @param term the term from {@link Listener#leaderStart}; nothing is proposed in any other term
     */
    ProposalOutcome propose(Transaction transaction, long term) throws InterruptedException;

    /** Stops all threads. Everything applied is on disk. Pending proposals complete as unknown. */
    @Override
    void close();
}
