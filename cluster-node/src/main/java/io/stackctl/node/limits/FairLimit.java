package io.stackctl.node.limits;

import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A limit on concurrent work that is shared fairly, so that one stack cannot starve the others. Any stack may fill the
 * limit. Once it is full, a stack that holds less than an eighth of it is still admitted, until twice the limit is in
 * use. A released permit goes to the waiting stack that holds the fewest. Thread-safe.
 */
public final class FairLimit {
    private static final int SHARES = 8;
    private static final int CLIENT_SHARES = 4;

    private static final Comparator<Permit> ORDER = Comparator.<Permit, Priority>comparing(permit -> permit.priority)
            .thenComparingLong(permit -> permit.number);

    /** Orders the waiters of one stack. It gives no advantage over other stacks. */
    public enum Priority {
        HIGH,
        NORMAL
    }

    private final int limit;
    private final int share;
    private final Map<String, Integer> held = new HashMap<>();

    /** The stack that was served longest ago comes first. */
    private final SequencedMap<String, Queue<Permit>> waiting = new LinkedHashMap<>();

    private final Map<InetAddress, Integer> heldByClient = new HashMap<>();

    private int total;
    private long issued;

    public FairLimit(int limit) {
        this.limit = limit;
        this.share = Math.max(1, limit / SHARES);
    }

    /** Returns the stack that a service's permits count against. A standalone service counts as a stack of its own. */
    public static String stackOf(ServiceSpec spec) {
        return Namespace.of(spec).orElse(spec.name());
    }

    /** One unit of the limit. Closing it is idempotent. */
    public final class Permit implements AutoCloseable {
        private final String stack;
        private final Priority priority;
        private final long number = issued++;
        private final CountDownLatch granted = new CountDownLatch(1);
        private Optional<InetAddress> client = Optional.empty();
        private boolean closed;

        private Permit(String stack, Priority priority) {
            this.stack = stack;
            this.priority = priority;
        }

        @Override
        public void close() {
            release(this);
        }
    }

    /** Returns empty instead of waiting. */
    public synchronized Optional<Permit> tryAcquire(String stack) {
        if (!admits(stack)) {
            return Optional.empty();
        }
        var permit = new Permit(stack, Priority.NORMAL);
        grant(permit);
        return Optional.of(permit);
    }

    /** Like {@link #tryAcquire(String)}, but also keeps one client from starving the other clients of its stack. */
    public synchronized Optional<Permit> tryAcquire(String stack, InetAddress client) {
        if (!admits(stack) && !admitsFromReserve(client)) {
            return Optional.empty();
        }
        var permit = new Permit(stack, Priority.NORMAL);
        permit.client = Optional.of(client);
        heldByClient.merge(client, 1, Integer::sum);
        grant(permit);
        return Optional.of(permit);
    }

    /**
     * Half of the places above the limit are a reserve for clients; the other half stays free for other stacks. A client
     * gets only a fraction of what is left, so that several busy clients still leave room for a quiet one.
     */
    private boolean admitsFromReserve(InetAddress client) {
        int left = limit + limit / 2 - total;
        return heldByClient.getOrDefault(client, 0) * CLIENT_SHARES < left;
    }

    public Permit acquire(String stack) throws InterruptedException {
        return acquire(stack, Duration.ofDays(1), () -> true).orElseThrow();
    }

    /**
     * Waits for a permit. Calls {@code keepWaiting} on this thread at each interval, and returns empty if that call
     * returns false.
     */
    public Optional<Permit> acquire(String stack, Duration interval, BooleanSupplier keepWaiting)
            throws InterruptedException {
        return acquire(stack, Priority.NORMAL, interval, keepWaiting);
    }

    public Optional<Permit> acquire(String stack, Priority priority, Duration interval, BooleanSupplier keepWaiting)
            throws InterruptedException {
        var permit = enqueue(stack, priority);
        boolean acquired = false;
        try {
            do {
                acquired = permit.granted.await(interval.toNanos(), TimeUnit.NANOSECONDS);
            } while (!acquired && keepWaiting.getAsBoolean());
            return acquired ? Optional.of(permit) : Optional.empty();
        } finally {
            if (!acquired) {
                permit.close();
            }
        }
    }

    public synchronized int inUse() {
        return total;
    }

    private synchronized Permit enqueue(String stack, Priority priority) {
        var permit = new Permit(stack, priority);
        waiting.computeIfAbsent(stack, _ -> new PriorityQueue<>(ORDER)).add(permit);
        dispatch();
        return permit;
    }

    private synchronized void release(Permit permit) {
        if (permit.closed) {
            return;
        }
        permit.closed = true;
        if (permit.granted.getCount() > 0) {
            waiting.computeIfPresent(permit.stack, (_, queue) -> {
                queue.remove(permit);
                return queue.isEmpty() ? null : queue;
            });
            return;
        }
        total--;
        permit.client.ifPresent(
                client -> heldByClient.computeIfPresent(client, (_, count) -> count == 1 ? null : count - 1));
        held.computeIfPresent(permit.stack, (_, count) -> count == 1 ? null : count - 1);
        dispatch();
    }

    private void dispatch() {
        while (!waiting.isEmpty()) {
            var next = waiting.entrySet().stream()
                    .min(Comparator.comparingInt(entry -> heldBy(entry.getKey())))
                    .orElseThrow();
            var stack = next.getKey();
            var queue = next.getValue();
            if (!admits(stack)) {
                return;
            }
            grant(queue.remove());
            waiting.remove(stack);
            if (!queue.isEmpty()) {
                waiting.putLast(stack, queue);
            }
        }
    }

    private boolean admits(String stack) {
        return total < limit || (heldBy(stack) < share && total < 2 * limit);
    }

    private int heldBy(String stack) {
        return held.getOrDefault(stack, 0);
    }

    private void grant(Permit permit) {
        total++;
        held.merge(permit.stack, 1, Integer::sum);
        permit.granted.countDown();
    }
}
