package io.stackctl.node.control.loop;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The clock of one leader term. It starts at the later of the wall clock and the last transaction's time, then follows
 * a monotonic clock. Cluster time therefore never goes backward, even if a wall clock is adjusted or the leader
 * changes.
 */
final class LeaderClock {
    private final Instant origin;
    private final long originNanos;
    private final LongSupplier nanos;

    private LeaderClock(Instant origin, LongSupplier nanos) {
        this.origin = origin;
        this.nanos = nanos;
        this.originNanos = nanos.getAsLong();
    }

    static LeaderClock startingAt(Instant lastTransaction, InstantSource wall, LongSupplier nanos) {
        var now = wall.instant();
        return new LeaderClock(now.isAfter(lastTransaction) ? now : lastTransaction, nanos);
    }

    Instant now() {
        return origin.plus(Duration.ofNanos(nanos.getAsLong() - originNanos));
    }
}
