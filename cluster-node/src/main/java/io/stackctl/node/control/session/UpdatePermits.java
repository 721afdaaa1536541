package io.stackctl.node.control.session;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/*
 * Virtual threads are not preempted. If every session computed its update after a large transaction, heartbeats and
 * Raft's calls would wait behind all of them. A semaphore would not do: a session must keep its place in the queue when
 * it stops waiting to send a heartbeat.
 */
/** Limits how many sessions compute an update at once. The others wait in order. */
public final class UpdatePermits {
    private final Deque<Ticket> waiting = new ArrayDeque<>();
    private int free;

    UpdatePermits(int permits) {
        this.free = permits;
    }

    /** Leaves half of the CPUs to the rest of the manager. */
    public static UpdatePermits forThisHost() {
        return new UpdatePermits(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
    }

    /** A place in the queue, and later a permit. Closing it leaves the queue or releases the permit. */
    final class Ticket implements AutoCloseable {
        private final CountDownLatch granted = new CountDownLatch(1);

        /** Returns whether the ticket has a permit. */
        boolean await(Duration timeout) throws InterruptedException {
            return granted.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public void close() {
            release(this);
        }
    }

    synchronized Ticket request() {
        var ticket = new Ticket();
        waiting.addLast(ticket);
        grant();
        return ticket;
    }

    private synchronized void release(Ticket ticket) {
        if (ticket.granted.getCount() == 0) {
            free++;
            grant();
        } else {
            waiting.remove(ticket);
        }
    }

    private void grant() {
        while (free > 0 && !waiting.isEmpty()) {
            free--;
            waiting.removeFirst().granted.countDown();
        }
    }
}
