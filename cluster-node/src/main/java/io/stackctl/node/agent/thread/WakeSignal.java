package io.stackctl.node.agent.thread;

import io.stackctl.wire.retry.Deadline;
import java.time.Duration;

/** A flag that one thread waits for and other threads raise. Repeated signals coalesce. */
public final class WakeSignal {
    private boolean raised;

    public synchronized void raise() {
        raised = true;
        notifyAll();
    }

    /** Waits for the flag and clears it. Returns false on timeout. */
    public synchronized boolean await(Duration timeout) throws InterruptedException {
        boolean woken = Deadline.after(timeout).await(this, () -> raised);
        raised = false;
        return woken;
    }
}
