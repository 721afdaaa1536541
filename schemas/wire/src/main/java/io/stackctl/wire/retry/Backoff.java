package io.stackctl.wire.retry;

import java.time.Duration;

/** Exponential backoff: each delay doubles, up to a maximum. Not thread-safe. */
public final class Backoff {
    private final Duration first;
    private final Duration longest;
    private int tries;

    public Backoff(Duration first, Duration longest) {
        this.first = first;
        this.longest = longest;
    }

    /** Returns the delay before the next attempt. */
    public Duration next() {
        tries++;
        return after(tries);
    }

    /** Returns the delay after that many failed attempts, without counting one. */
    public Duration after(int failures) {
        var pause = first.multipliedBy(1L << Math.clamp(failures - 1L, 0, 20));
        return pause.compareTo(longest) < 0 ? pause : longest;
    }

    /** The number of calls to {@link #next} since the last reset. */
    public int tries() {
        return tries;
    }

    /** Resets the delay after a success. */
    public void reset() {
        tries = 0;
    }
}
