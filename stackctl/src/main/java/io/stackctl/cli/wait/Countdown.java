package io.stackctl.cli.wait;

import java.time.Duration;
import java.util.Optional;

/** Measures a wait against its time limit, if it has one. */
public final class Countdown {
    private final long started = System.nanoTime();
    private final Optional<Duration> timeout;

    public Countdown(Optional<Duration> timeout) {
        this.timeout = timeout;
    }

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - started);
    }

    /** Returns the time left, which is never negative; empty if there is no time limit. */
    public Optional<Duration> remaining() {
        return timeout.map(total -> total.minus(elapsed()))
                .map(remaining -> remaining.isNegative() ? Duration.ZERO : remaining);
    }

    public boolean hasExpired() {
        return remaining().filter(Duration::isZero).isPresent();
    }

    /** Shortens the interval so that it does not outlast the limit. */
    public Duration atMost(Duration interval) {
        return remaining()
                .filter(remaining -> remaining.compareTo(interval) < 0)
                .orElse(interval);
    }
}
