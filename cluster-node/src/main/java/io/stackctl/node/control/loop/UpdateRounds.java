package io.stackctl.node.control.loop;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.view.Comparisons;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.LastChanges;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/*
 * If each session picked its own moment to read the latest state, hardly any two would send the same change. No thread
 * drives the rounds: one of the waiting sessions watches for the next round, and wakes the others.
 */
/** Batches revisions into rounds. All sessions send the state of the same round, so they can share its changes. */
public final class UpdateRounds {
    /** A round lasts at least this many times as long as its updates took to send. The rest is for TLS and the replies. */
    private static final int SEND_TIME_MULTIPLE = 3;

    /** Keeps rounds short in a small cluster, whose few sessions cannot be the cause of the load. */
    private static final int MAX_MULTIPLE = 5;

    private static final Round NONE = new Round(
            DesiredNodeStates.of(ClusterState.EMPTY), LastChanges.everything(Revision.ZERO), false, Revision.ZERO);

    /**
     * A state for sessions to send.
     *
     * @param changes never older than {@code nodeStates}
     * @param sendable false if {@code nodeStates} holds only the cluster state; see {@link Publisher#hasNodeStates}
     * @param lastUrgent the latest revision with {@link UrgentChanges}; never older than that of {@code nodeStates}
     * @param recent the part of {@code changes} that came after the revision {@code previous}
     */
    public record Round(
            DesiredNodeStates nodeStates,
            LastChanges changes,
            boolean sendable,
            Revision lastUrgent,
            Revision previous,
            LastChanges recent) {
        Round(DesiredNodeStates nodeStates, LastChanges changes, boolean sendable, Revision lastUrgent) {
            this(nodeStates, changes, sendable, lastUrgent, Revision.ZERO, changes);
        }

        Round following(Revision earlier) {
            return new Round(nodeStates, changes, sendable, lastUrgent, earlier, changes.after(earlier));
        }

        /** Whether a desired node state that was still right in the revision {@code validThrough} may have changed. */
        public boolean concerns(DesiredNodeState known, Revision validThrough) {
            return (validThrough.compareTo(previous) >= 0 ? recent : changes).concern(known);
        }

        /** Whether the node's changes since {@code sent} may wait for a later round. Those to its own tasks never do. */
        boolean canWait(NodeId node, DesiredNodeStates sent) {
            return maxDeferral().isPositive()
                    && lastUrgent.compareTo(sent.state().revision()) <= 0
                    && sent.byNode().get(node).equals(nodeStates.byNode().get(node));
        }

        public Duration maxDeferral() {
            return NodeLimits.maxUpdateDeferral(nodeStates.state().nodes().size());
        }

        public Revision revision() {
            return nodeStates.state().revision();
        }
    }

    private final Publisher publisher;
    private final LongSupplier nanos;
    private final ComparisonCache comparisons = new ComparisonCache(LoopLimits.MAX_SHARED_RESULTS);
    private final ReentrantLock lock = new ReentrantLock();

    /** Each session has its own condition, because a timeout on a shared one visits every waiter. */
    private final SequencedSet<Condition> waiting = new LinkedHashSet<>();

    private Round current = NONE;
    private long startedAt;
    private long endsAt;
    private int updates;
    private boolean watched;

    UpdateRounds(Publisher publisher, LongSupplier nanos) {
        this.publisher = publisher;
        this.nanos = nanos;
        this.endsAt = nanos.getAsLong();
    }

    /** Shares the computation and encoding of changes between the sessions of a round. */
    public Comparisons comparisons() {
        return comparisons;
    }

    /**
     * Waits for a round with a revision after {@code seen}, for the timeout, or for the publisher to close.
     *
     * @return the current round, which may be older than {@code seen}
     */
    public Round awaitAfter(Revision seen, Duration timeout) throws InterruptedException {
        var deadline = Deadline.after(timeout);
        lock.lockInterruptibly();
        try {
            while (true) {
                startIfDue();
                long remaining = deadline.remainingNanos();
                if (current.revision().compareTo(seen) > 0 || remaining <= 0 || publisher.closed()) {
                    return current;
                }
                if (watched) {
                    awaitSignal(remaining);
                } else {
                    watch(remaining);
                }
            }
        } finally {
            if (!watched && !waiting.isEmpty()) {
                waiting.removeFirst().signal();
            }
            lock.unlock();
        }
    }

    /** Waits until a round starts, or until no session watches for it. */
    @SuppressWarnings("WaitNotInLoop") // The caller has the loop.
    private void awaitSignal(long timeoutNanos) throws InterruptedException {
        Condition signal = lock.newCondition();
        waiting.add(signal);
        try {
            var _ = signal.awaitNanos(timeoutNanos);
        } finally {
            waiting.remove(signal);
        }
    }

    /** Waits, without the lock, for the current round to end or, if it has ended, for a newer revision. */
    private void watch(long timeoutNanos) throws InterruptedException {
        long untilEnd = endsAt - nanos.getAsLong();
        var revision = current.revision();
        watched = true;
        lock.unlock();
        try {
            if (untilEnd > 0) {
                TimeUnit.NANOSECONDS.sleep(Math.min(untilEnd, timeoutNanos));
            } else {
                var _ = publisher.awaitAfter(revision, Duration.ofNanos(timeoutNanos));
            }
        } finally {
            lock.lock();
            watched = false;
        }
    }

    private void startIfDue() {
        long now = nanos.getAsLong();
        if (now - endsAt < 0 || publisher.state().revision().equals(current.revision())) {
            return;
        }
        current = publisher.latest().following(current.revision());
        comparisons.clear();
        startedAt = now;
        updates = 0;
        endsAt = now + currentLength(Duration.ZERO);
        waiting.forEach(Condition::signal);
        waiting.clear();
    }

    /** Extends the round for an update that was just sent. {@code heldBack} is how long it was delayed on purpose. */
    public void recordUpdate(Revision revision, Duration heldBack) {
        lock.lock();
        try {
            if (revision.equals(current.revision())) {
                updates++;
                var sendTime = Duration.ofNanos(nanos.getAsLong() - startedAt).minus(heldBack);
                endsAt = startedAt + Math.max(endsAt - startedAt, currentLength(sendTime));
            }
        } finally {
            lock.unlock();
        }
    }

    private long currentLength(Duration sendTime) {
        return length(current.nodeStates().state().nodes().size(), updates, sendTime)
                .toNanos();
    }

    /** A fixed length that suits one host saturates a slower or busier one, which then leaves heartbeats unread. */
    static Duration length(int nodes, int updates, Duration sendTime) {
        var base = PollIntervals.UPDATE_DELAY_PER_NODE
                .multipliedBy(updates)
                .plus(PollIntervals.CHECK_DELAY_PER_NODE.multipliedBy(nodes - updates));
        var wanted = Collections.max(List.of(base, sendTime.multipliedBy(SEND_TIME_MULTIPLE)));
        return Collections.min(List.of(
                wanted,
                base.multipliedBy(MAX_MULTIPLE),
                NodeLimits.heartbeatInterval(nodes).dividedBy(2)));
    }

    /** Releases the last round's state, which a follower would otherwise keep in memory. */
    void reset() {
        lock.lock();
        try {
            current = NONE;
            comparisons.clear();
        } finally {
            lock.unlock();
        }
    }
}
