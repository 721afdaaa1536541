package io.stackctl.wire;

import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** Converts times to and from the protocols' representation: nanoseconds since the Unix epoch. */
public final class Nanos {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private Nanos() {}

    /** Clamps times after the year 2262 or before 1677 to the nearest representable value. */
    public static long of(Instant instant) {
        long seconds = TimeUnit.SECONDS.toNanos(instant.getEpochSecond());
        long sum = seconds + instant.getNano();
        return sum < seconds ? Long.MAX_VALUE : sum;
    }

    public static Instant instant(long nanos) {
        return Instant.ofEpochSecond(Math.floorDiv(nanos, SECOND), Math.floorMod(nanos, SECOND));
    }
}
