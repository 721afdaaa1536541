package io.stackctl.node.agent.thread;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A flag that one thread waits for and other threads raise. Repeated signals coalesce. */
public final class WakeSignal {
    private boolean raised;

    public synchronized void raise() {
        raised = true;
        notifyAll();
    }

    /** Waits for the flag and clears it. Returns false on timeout. */
    public synchronized boolean await(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!raised) {
            long remaining = deadline - System.nanoTime();
            if (remaining <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
        raised = false;
        return true;
    }
}
