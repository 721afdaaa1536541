package io.stackctl.cli.client.call;

import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.retry.Backoff;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The time within which a call is retried, with a backoff between the attempts. */
public final class RetryWindow {
    private final Deadline deadline;
    private final Backoff backoff = new Backoff(Limits.INITIAL_BACKOFF, Limits.MAX_BACKOFF);

    /** Starts the time limit now. */
    public RetryWindow(Duration timeout) {
        this.deadline = Deadline.after(timeout);
    }

    /** Sleeps before the next attempt. Returns false immediately if that would exceed the time limit. */
    public boolean sleepBeforeRetry() throws InterruptedException {
        var delay = backoff.next();
        if (deadline.remaining().compareTo(delay) < 0) {
            return false;
        }
        TimeUnit.NANOSECONDS.sleep(delay.toNanos());

        return true;
    }
}
