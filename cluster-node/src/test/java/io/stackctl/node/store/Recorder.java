package io.stackctl.node.store;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Transaction;
import io.stackctl.fixtures.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records a store's notifications. */
final class Recorder implements Store.Listener, FatalExit {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    final List<Long> terms = new CopyOnWriteArrayList<>();
    final List<Transaction> applied = new CopyOnWriteArrayList<>();
    final List<ClusterState> restored = new CopyOnWriteArrayList<>();
    final List<StoreException> fatal = new CopyOnWriteArrayList<>();

    private volatile Optional<Long> leads = Optional.empty();

    @Override
    public void leaderStart(long term) {
        terms.add(term);
        leads = Optional.of(term);
    }

    @Override
    public void leaderStop() {
        leads = Optional.empty();
    }

    /** Returns the current term if this manager is the leader. */
    Optional<Long> leads() {
        return leads;
    }

    @Override
    public void applied(ClusterState before, ClusterState after, Transaction transaction) {
        applied.add(transaction);
    }

    @Override
    public void restored(ClusterState state) {
        restored.add(state);
    }

    @Override
    public void exit(String reason, Throwable cause) {
        fatal.add((StoreException) cause);
    }

    /** Waits until this manager is the leader, and returns the term. */
    long awaitTerm() {
        return Await.value(
                "leadership", TIMEOUT, () -> terms.isEmpty() ? Optional.empty() : Optional.of(terms.getLast()));
    }

    StoreException awaitFatal() {
        return Await.value(
                "a fatal store error",
                TIMEOUT,
                () -> fatal.isEmpty() ? Optional.empty() : Optional.of(fatal.getFirst()));
    }

    /** Waits until this manager is the leader or has failed. */
    void awaitEnd() {
        Await.until("leadership or a fatal error", TIMEOUT, () -> !terms.isEmpty() || !fatal.isEmpty());
    }
}
