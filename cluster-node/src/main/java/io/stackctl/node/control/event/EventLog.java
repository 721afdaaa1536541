package io.stackctl.node.control.event;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Transaction;
import io.stackctl.event.ClusterEvent;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.metrics.ManagerMeasures.Happening;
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
 * The events of the last hour, which each manager makes by itself of the log that it follows: a change of leaders loses none. Stands between
 * the store and its listener. The lock guards the list.
 */
public final class EventLog implements Store.Listener {
    private final Store.Listener next;
    private final ContainedEvents derived;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition more = lock.newCondition();
    private final List<ClusterEvent> events = new ArrayList<>();
    /** How many there were since the manager started, also of those that are forgotten. */
    private final Map<Happening, Long> counts = new HashMap<>();
    /** The number of the first event that is kept, counted since the manager started. */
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
                    new Happening(event.type().name().toLowerCase(Locale.ROOT), event.action()), 1L, Long::sum));
            forget();
            more.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Some at a time: the rest moves up. */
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

    /** How many events there were since the manager started, by what happened. */
    public Map<Happening, Long> counts() {
        lock.lock();
        try {
            return Map.copyOf(counts);
        } finally {
            lock.unlock();
        }
    }

    /** The number of the next event that happens. */
    long end() {
        lock.lock();
        try {
            return first + events.size();
        } finally {
            lock.unlock();
        }
    }

    /** The number of the first event behind that one; the first that is kept for revision 0. */
    long behind(long revision, int ordinal) {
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

    /** {@code from}: the number of the first of the events; a later one than asked for when some are forgotten. */
    record Part(long from, List<ClusterEvent> events) {}

    /** Some events from that number on; waits for the first, and gives none when there is none in time. */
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
