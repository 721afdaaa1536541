package io.stackctl.node.control.loop;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.view.Comparisons;
import io.stackctl.view.LastChanges;
import io.stackctl.view.Pictures;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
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

    private static final Round NONE =
            new Round(Pictures.of(ClusterState.EMPTY), LastChanges.everything(Revision.ZERO), false);

    /**
     * A state for sessions to send.
     *
     * @param changes never older than {@code nodeStates}
     * @param sendable false if {@code nodeStates} holds only the cluster state; see {@link Publisher#hasNodeStates}
     */
    public record Round(Pictures nodeStates, LastChanges changes, boolean sendable) {
        public Revision revision() {
            return nodeStates.state().revision();
        }
    }

    private final Publisher publisher;
    private final LongSupplier nanos;
    private final ComparisonCache comparisons = new ComparisonCache(LoopLimits.MAX_SHARED_RESULTS);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition startedOrUnwatched = lock.newCondition();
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
                    var _ = startedOrUnwatched.awaitNanos(remaining);
                } else {
                    watch(remaining);
                }
            }
        } finally {
            if (!watched) {
                startedOrUnwatched.signal();
            }
            lock.unlock();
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
        current = publisher.latest();
        comparisons.clear();
        startedAt = now;
        updates = 0;
        endsAt = now + currentLength(Duration.ZERO);
        startedOrUnwatched.signalAll();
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
