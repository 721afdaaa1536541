package io.stackctl.node.agent.thread;

import java.time.Duration;
import java.util.Collection;

/** Stops and joins threads. */
public final class Threads {
    private Threads() {}

    /**
     * Interrupts the threads and waits up to {@code limit} in total for them to exit, because an engine call may ignore
     * the interrupt. Interrupting the caller ends the wait and preserves its interrupt status.
     */
    public static void end(Collection<Thread> threads, Duration limit) {
        threads.forEach(Thread::interrupt);
        await(threads, limit);
    }

    /** Waits up to {@code limit} in total for the started threads to exit. */
    public static void await(Collection<Thread> threads, Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            for (var thread : threads) {
                long left = deadline - System.nanoTime();
                if (left > 0 && thread.getState() != Thread.State.NEW) {
                    var _ = thread.join(Duration.ofNanos(left));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
