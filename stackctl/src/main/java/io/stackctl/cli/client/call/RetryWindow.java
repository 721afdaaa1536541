package io.stackctl.cli.client.call;

import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.retry.Backoff;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The time within which a call is retried, with a backoff between the attempts. */
public final class RetryWindow {
    private final long deadline;
    private final Backoff backoff = new Backoff(Limits.INITIAL_BACKOFF, Limits.MAX_BACKOFF);

    /** Starts the time limit now. */
    public RetryWindow(Duration timeout) {
        this.deadline = System.nanoTime() + timeout.toNanos();
    }

    /** Sleeps before the next attempt. Returns false immediately if that would exceed the time limit. */
    public boolean sleepBeforeRetry() throws InterruptedException {
        var delay = backoff.next();
        if (System.nanoTime() + delay.toNanos() - deadline > 0) {
            return false;
        }
        TimeUnit.NANOSECONDS.sleep(delay.toNanos());

        return true;
    }
}
