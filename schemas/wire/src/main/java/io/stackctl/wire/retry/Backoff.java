package io.stackctl.wire.retry;

import java.time.Duration;

/** Exponential backoff: each delay doubles, up to a maximum. Not thread-safe. */
public final class Backoff {
    private final Duration initialDelay;
    private final Duration maxDelay;
    private int attempts;

    public Backoff(Duration initialDelay, Duration maxDelay) {
        this.initialDelay = initialDelay;
        this.maxDelay = maxDelay;
    }

    /** Returns the delay before the next attempt. */
    public Duration next() {
        attempts++;
        return after(attempts);
    }

    /** Returns the delay after the given number of failed attempts. It does not increment the attempt counter. */
    public Duration after(int failures) {
        var delay = initialDelay.multipliedBy(1L << Math.clamp(failures - 1L, 0, 20));
        return delay.compareTo(maxDelay) < 0 ? delay : maxDelay;
    }

    /** The number of calls to {@link #next} since the last reset. */
    public int attempts() {
        return attempts;
    }

    /** Resets the delay after a success. */
    public void reset() {
        attempts = 0;
    }
}
