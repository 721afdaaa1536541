package io.stackctl.cli.wait;

import java.time.Duration;
import java.util.Optional;

/** Measures a wait against its time limit, if it has one. */
public final class Countdown {
    private final long started = System.nanoTime();
    private final Optional<Duration> limit;

    public Countdown(Optional<Duration> limit) {
        this.limit = limit;
    }

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - started);
    }

    /** Never negative; empty without a limit. */
    public Optional<Duration> left() {
        return limit.map(all -> all.minus(elapsed())).map(left -> left.isNegative() ? Duration.ZERO : left);
    }

    public boolean expired() {
        return left().filter(Duration::isZero).isPresent();
    }

    /** Shortens the interval so that it does not outlast the limit. */
    public Duration atMost(Duration interval) {
        return left().filter(left -> left.compareTo(interval) < 0).orElse(interval);
    }
}
