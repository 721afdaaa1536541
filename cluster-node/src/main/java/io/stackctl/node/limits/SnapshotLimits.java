package io.stackctl.node.limits;

import java.time.Duration;

/** Timeouts for writing and transferring Raft snapshots. */
public final class SnapshotLimits {
    private SnapshotLimits() {}

    /** How long a manager may take to write a whole snapshot. */
    public static final Duration WRITE = Duration.ofMinutes(5);

    /**
     * How long a manager may take to fetch a snapshot over a slow link. A dead link is detected earlier, by its
     * silence.
     */
    public static final Duration FETCH = Duration.ofDays(1);

    /** Timeout for each chunk of a snapshot. A rate of 17 kB/s is sufficient. */
    public static final Duration PIECE = Duration.ofMinutes(1);
}
