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
 * Keeps the events of the last hour. Each manager derives them from the Raft log, so a leader change loses none. Sits
 * between the store and its listener. The lock guards the list.
 */
public final class EventLog implements Store.Listener {
    private final Store.Listener next;
    private final ContainedEvents derived;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition more = lock.newCondition();
    private final List<ClusterEvent> events = new ArrayList<>();
    /** Event counts since the manager started, including discarded events. */
    private final Map<EventKey, Long> counts = new HashMap<>();
    /** The sequence number of the oldest retained event, counted from the manager's start. */
    private long first;

    public EventLog(Store.Listener next, Quarantines quarantines) {
        this.derived = new ContainedEvents(quarantines);
        this.next = next;
    }

    @Override
    public void applied(ClusterState before, ClusterState after, Transaction transaction) {
        next.applied(before, after, transaction);
        var happened = derived.of(before, after, transaction);
        if (happened.isEmpty()) {
            return;
        }
        lock.lock();
        try {
            events.addAll(happened);
            happened.forEach(event -> counts.merge(
                    new EventKey(event.type().name().toLowerCase(Locale.ROOT), event.action()), 1L, Long::sum));
            forget();
            more.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Discards old events in batches, because each removal shifts the rest of the list. */
    private void forget() {
        int old = Math.max(0, events.size() - EventLimits.KEPT);
        var oldest = events.getLast().at().minus(EventLimits.AGE);
        while (old < events.size() && events.get(old).at().isBefore(oldest)) {
            old++;
        }
        if (old > EventLimits.TOGETHER || old == events.size()) {
            events.subList(0, old).clear();
            first += old;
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
    long end() {
        lock.lock();
        try {
            return first + events.size();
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
            return first + low;
        } finally {
            lock.unlock();
        }
    }

    /**
     * A batch of events.
     *
     * @param from the sequence number of the first event; higher than requested if events were discarded
     */
    record Part(long from, List<ClusterEvent> events) {}

    /**
     * Reads a batch of events starting at {@code from}. Waits for the first event, and returns an empty batch on
     * timeout.
     */
    Part read(long from, Duration limit) throws InterruptedException {
        long left = limit.toNanos();
        lock.lockInterruptibly();
        try {
            while (from >= first + events.size() && left > 0) {
                left = more.awaitNanos(left);
            }
            long begin = Math.max(from, first);
            int index = (int) Math.min(begin - first, events.size());
            int end = Math.min(events.size(), index + EventLimits.TOGETHER);
            return new Part(begin, List.copyOf(events.subList(index, end)));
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
