package io.stackctl.cli.client.call;

import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.retry.Backoff;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The time within which a call is retried, with a backoff between the attempts. */
public final class RetryWindow {
    private final long end;
    private final Backoff backoff = new Backoff(Limits.FIRST_BACK_OFF, Limits.LONGEST_BACK_OFF);

    /** Starts the time limit now. */
    public RetryWindow(Duration bound) {
        this.end = System.nanoTime() + bound.toNanos();
    }

    /** Sleeps before the next attempt. Returns false immediately if that would exceed the time limit. */
    public boolean pause() throws InterruptedException {
        var next = backoff.next();
        if (System.nanoTime() + next.toNanos() - end > 0) {
            return false;
        }
        TimeUnit.NANOSECONDS.sleep(next.toNanos());

        return true;
    }
}
