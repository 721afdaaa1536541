package io.stackctl.node.agent.thread;

import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Collection;

/** Stops and joins threads. */
public final class Threads {
    private Threads() {}

    /**
     * Interrupts the threads and waits up to {@code timeout} in total for them to exit, because an engine call may ignore
     * the interrupt. Interrupting the caller ends the wait and preserves its interrupt status.
     */
    public static void interruptAndJoin(Collection<Thread> threads, Duration timeout) {
        threads.forEach(Thread::interrupt);
        await(threads, timeout);
    }

    /** Waits up to {@code timeout} in total for the started threads to exit. */
    public static void await(Collection<Thread> threads, Duration timeout) {
        var deadline = Deadline.after(timeout);
        try {
            for (var thread : threads) {
                if (!deadline.hasExpired() && thread.getState() != Thread.State.NEW) {
                    var _ = thread.join(deadline.remaining());
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
