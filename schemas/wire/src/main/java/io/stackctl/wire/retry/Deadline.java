package io.stackctl.wire.retry;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A time limit on the monotonic clock. Immutable. A limit beyond the clock's range of 292 years never expires. */
public final class Deadline {
    private final long startedAt = System.nanoTime();
    private final long timeoutNanos;

    private Deadline(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** Starts now. A timeout that is zero or negative has already expired. */
    public static Deadline after(Duration timeout) {
        // Unlike Duration.toNanos, this conversion saturates.
        return new Deadline(Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)));
    }

    /** Starts now, and never expires if there is no timeout. */
    public static Deadline after(Optional<Duration> timeout) {
        return timeout.map(Deadline::after).orElseGet(() -> new Deadline(Long.MAX_VALUE));
    }

    public static Deadline expired() {
        return new Deadline(0);
    }

    public boolean hasExpired() {
        return remainingNanos() == 0;
    }

    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startedAt);
    }

    /** Returns the time left, which is never negative. */
    public Duration remaining() {
        return Duration.ofNanos(remainingNanos());
    }

    /** Returns the time left, or empty if this deadline never expires. */
    public Optional<Duration> remainingIfLimited() {
        return timeoutNanos == Long.MAX_VALUE ? Optional.empty() : Optional.of(remaining());
    }

    public long remainingNanos() {
        return Math.max(0, timeoutNanos - (System.nanoTime() - startedAt));
    }

    /** Shortens the interval so that it does not outlast the limit. */
    public Duration atMost(Duration interval) {
        Duration remaining = remaining();
        return remaining.compareTo(interval) < 0 ? remaining : interval;
    }

    /** Waits on a monitor that the caller holds until the condition is true. Returns false on timeout. */
    public boolean await(Object monitor, BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            if (hasExpired()) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(monitor, remainingNanos());
        }
        return true;
    }
}
