package io.stackctl.node.control.loop;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The clock of one leader term. It starts at the later of the wall clock and the last transaction's time, then follows
 * a monotonic clock. Cluster time therefore never goes backward, even if a wall clock is adjusted or the leader
 * changes. Cron schedules follow the wall clock, through {@link #wallOffset}.
 */
final class LeaderClock {
    /**
     * The smallest change of the offset that counts as a wall clock adjustment. Smaller differences arise from reading
     * two clocks one after the other.
     */
    private static final Duration MIN_ADJUSTMENT = Duration.ofMillis(500);

    private final InstantSource wallClock;
    private final Instant origin;
    private final long originNanos;
    private final LongSupplier nanos;

    private Duration wallOffset = Duration.ZERO;

    private LeaderClock(Instant origin, InstantSource wallClock, LongSupplier nanos) {
        this.wallClock = wallClock;
        this.origin = origin;
        this.nanos = nanos;
        this.originNanos = nanos.getAsLong();
    }

    static LeaderClock startingAt(Instant lastTransaction, InstantSource wallClock, LongSupplier nanos) {
        var now = wallClock.instant();
        return new LeaderClock(now.isAfter(lastTransaction) ? now : lastTransaction, wallClock, nanos);
    }

    Instant now() {
        return origin.plus(Duration.ofNanos(nanos.getAsLong() - originNanos));
    }

    /** How far the wall clock is ahead of {@link #now}. Changes only when the wall clock is set. For the control loop's thread only. */
    Duration wallOffset() {
        if (wallClockWasAdjusted()) {
            wallOffset = Duration.between(now(), wallClock.instant());
        }
        return wallOffset;
    }

    /** Whether the wall clock has been set since the last call of {@link #wallOffset}. */
    boolean wallClockWasAdjusted() {
        return Duration.between(now(), wallClock.instant())
                        .minus(wallOffset)
                        .abs()
                        .compareTo(MIN_ADJUSTMENT)
                >= 0;
    }
}
