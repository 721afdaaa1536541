package io.stackctl.node.agent.thread;

import java.time.Duration;

/** Exponential backoff: each delay doubles, up to a maximum. Not thread-safe. */
public final class RetryBackoff {
    private final Duration first;
    private final Duration longest;
    private int tries;

    public RetryBackoff(Duration first, Duration longest) {
        this.first = first;
        this.longest = longest;
    }

    /** Returns the delay before the next attempt. */
    public Duration next() {
        int doublings = Math.min(tries, 20);
        tries++;
        var pause = first.multipliedBy(1L << doublings);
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
