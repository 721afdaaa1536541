package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The transaction being built in one iteration of the control loop, and the waiters to notify of its result. */
final class LoopIteration {
    /** Receives the result of the iteration. A null revision means that the result is unknown. */
    interface Waiter {
        void done(@Nullable Revision revision, String reason);
    }

    private final ClusterState before;
    private final Instant now;
    private final List<Change> changes = new ArrayList<>();
    private final List<RequestId> requestIds = new ArrayList<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private final Set<String> reasons = new LinkedHashSet<>();
    private final List<Transaction.Origin> origins = new ArrayList<>();
    private ClusterState draft;

    LoopIteration(ClusterState before, Instant now) {
        this.before = before;
        this.draft = before;
        this.now = now;
    }

    ClusterState draft() {
        return draft;
    }

    boolean hasResult(RequestId id) {
        return requestIds.contains(id);
    }

    void add(String reason, List<Change> added) {
        if (!added.isEmpty()) {
            // Update the draft first, so that an exception leaves the iteration unchanged.
            draft = draft.with(added);
            reasons.add(reason);
            changes.addAll(added);
        }
    }

    /** Adds a request's changes with their verified caller. */
    void add(String reason, List<Change> added, String caller) {
        if (caller.isEmpty() || added.isEmpty()) {
            add(reason, added);
            return;
        }
        var origin = new Transaction.Origin(caller, changes.size(), added.size());
        add(reason, RevisionCallers.record(draft, added, caller));
        origins.add(origin);
    }

    void recordResult(RequestId id) {
        requestIds.add(id);
    }

    void whenDone(Waiter waiter) {
        waiters.add(waiter);
    }

    boolean isEmpty() {
        return changes.isEmpty() && requestIds.isEmpty();
    }

    int size() {
        return changes.size();
    }

    Transaction transaction() {
        return new Transaction(before.revision(), now, String.join(", ", reasons), requestIds, changes, origins);
    }

    void applied(Revision revision) {
        forEachWaiter(waiter -> waiter.done(revision, ""));
    }

    void outcomeUnknown(String reason) {
        forEachWaiter(waiter -> waiter.done(null, reason));
    }

    private void forEachWaiter(Consumer<Waiter> action) {
        waiters.forEach(action);
    }

    Instant time() {
        return now;
    }
}
