package io.stackctl.cli.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Exponential backoff between attempts, within a time limit. */
final class BackOff {
    private final long end;
    private Duration next = Limits.FIRST_BACK_OFF;

    /** Starts the time limit now. */
    BackOff(Duration bound) {
        this.end = System.nanoTime() + bound.toNanos();
    }

    /** Sleeps before the next attempt. Returns false immediately if that would exceed the time limit. */
    boolean pause() throws InterruptedException {
        if (System.nanoTime() + next.toNanos() - end > 0) {
            return false;
        }
        TimeUnit.NANOSECONDS.sleep(next.toNanos());
        next = next.multipliedBy(2).compareTo(Limits.LONGEST_BACK_OFF) > 0
                ? Limits.LONGEST_BACK_OFF
                : next.multipliedBy(2);
        return true;
    }
}
