package io.stackctl.node.io;

import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a thread that must not wait for a stalled disk update a file. Only the newest of the waiting writes runs. */
public final class BackgroundWrite {
    /** Long enough for a working disk, and well below the election timeout and the heartbeat interval. */
    private static final Duration MAX_WAIT = Duration.ofMillis(200);

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundWrite.class);

    private Optional<Runnable> waiting = Optional.empty();
    private boolean running;

    /** Waits briefly for the write, unless an earlier one still runs. */
    public void submit(Runnable write) {
        synchronized (this) {
            waiting = Optional.of(write);
            if (running) {
                return;
            }
            running = true;
        }
        try {
            // A virtual thread would occupy its carrier during a stall.
            var _ = Thread.ofPlatform()
                    .daemon()
                    .name("background-write")
                    .start(this::drain)
                    .join(MAX_WAIT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void drain() {
        for (Optional<Runnable> write = next(); write.isPresent(); write = next()) {
            try {
                write.get().run();
            } catch (RuntimeException bug) {
                LOG.error("a background write failed", bug);
            }
        }
    }

    private synchronized Optional<Runnable> next() {
        Optional<Runnable> write = waiting;
        waiting = Optional.empty();
        running = write.isPresent();
        return write;
    }
}
