package io.stackctl.node.control.event;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Transaction;
import io.stackctl.event.ClusterEvent;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.metrics.ManagerMetricsSnapshot.EventKey;
import io.stackctl.node.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps the events of the last hour. Each manager derives them from the Raft log, so a leader change loses none. This
 * class wraps the store's listener and forwards every callback to it. The lock guards the event list.
 */
public final class EventLog implements Store.Listener {
    private final Store.Listener next;
    private final ContainedEvents containedEvents;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition eventsAdded = lock.newCondition();
    private final List<ClusterEvent> events = new ArrayList<>();
    /** Event counts since the manager started, including discarded events. */
    private final Map<EventKey, Long> counts = new HashMap<>();
    /** The sequence number of the oldest retained event, counted from the manager's start. */
    private long firstSequence;

    public EventLog(Store.Listener next, Quarantines quarantines) {
        this.containedEvents = new ContainedEvents(quarantines);
        this.next = next;
    }

    @Override
    public void applied(ClusterState before, ClusterState after, Transaction transaction) {
        next.applied(before, after, transaction);
        var newEvents = containedEvents.derive(before, after, transaction);
        if (newEvents.isEmpty()) {
            return;
        }
        lock.lock();
        try {
            events.addAll(newEvents);
            newEvents.forEach(event -> counts.merge(
                    new EventKey(event.type().name().toLowerCase(Locale.ROOT), event.action()), 1L, Long::sum));
            discardOld();
            eventsAdded.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Discards old events in batches, because each removal shifts the rest of the list. */
    private void discardOld() {
        int expired = Math.max(0, events.size() - EventLimits.MAX_EVENTS);
        var oldest = events.getLast().at().minus(EventLimits.MAX_AGE);
        while (expired < events.size() && events.get(expired).at().isBefore(oldest)) {
            expired++;
        }
        if (expired > EventLimits.BATCH_SIZE || expired == events.size()) {
            events.subList(0, expired).clear();
            firstSequence += expired;
        }
    }

    /** Returns the event counts since the manager started, by type and action. */
    public Map<EventKey, Long> counts() {
        lock.lock();
        try {
            return Map.copyOf(counts);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the sequence number of the next event. */
    long nextSequence() {
        lock.lock();
        try {
            return firstSequence + events.size();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the sequence number of the first event after the given position. For revision 0, that is the oldest
     * retained event.
     */
    long firstAfter(long revision, int ordinal) {
        lock.lock();
        try {
            int low = 0;
            int high = events.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (events.get(middle).isAfter(revision, ordinal)) {
                    high = middle;
                } else {
                    low = middle + 1;
                }
            }
            return firstSequence + low;
        } finally {
            lock.unlock();
        }
    }

    /**
     * A batch of events.
     *
     * @param from the sequence number of the first event; higher than requested if events were discarded
     */
    record Batch(long from, List<ClusterEvent> events) {}

    /**
     * Reads a batch of events starting at {@code from}. Waits for the first event, and returns an empty batch on
     * timeout.
     */
    Batch read(long from, Duration timeout) throws InterruptedException {
        long remaining = timeout.toNanos();
        lock.lockInterruptibly();
        try {
            while (from >= firstSequence + events.size() && remaining > 0) {
                remaining = eventsAdded.awaitNanos(remaining);
            }
            long begin = Math.max(from, firstSequence);
            int index = (int) Math.min(begin - firstSequence, events.size());
            int end = Math.min(events.size(), index + EventLimits.BATCH_SIZE);
            return new Batch(begin, List.copyOf(events.subList(index, end)));
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void restored(ClusterState state) {
        next.restored(state);
    }

    @Override
    public void leaderStart(long term) {
        next.leaderStart(term);
    }

    @Override
    public void leaderStop() {
        next.leaderStop();
    }
}
