package io.stackctl.node.store;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Transaction;

/** A store that notifies a test's listener of each event before it notifies its owner. */
record ObservedStore(Store store, Store.Listener test) implements Store {
    @Override
    public void start(Listener owner) throws StoreException {
        store.start(new Both(test, owner));
    }

    @Override
    public ClusterState state() {
        return store.state();
    }

    @Override
    public ProposalOutcome propose(Transaction transaction, long term) throws InterruptedException {
        return store.propose(transaction, term);
    }

    @Override
    public void close() {
        store.close();
    }

    private record Both(Listener first, Listener second) implements Listener {
        @Override
        public void leaderStart(long term) {
            first.leaderStart(term);
            second.leaderStart(term);
        }

        @Override
        public void leaderStop() {
            first.leaderStop();
            second.leaderStop();
        }

        @Override
        public void applied(ClusterState before, ClusterState after, Transaction transaction) {
            first.applied(before, after, transaction);
            second.applied(before, after, transaction);
        }

        @Override
        public void restored(ClusterState state) {
            first.restored(state);
            second.restored(state);
        }
    }
}
