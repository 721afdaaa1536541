package io.stackctl.node.limits;

import java.time.Duration;

/** Timeouts for writing and transferring Raft snapshots. */
public final class SnapshotLimits {
    private SnapshotLimits() {}

    /** How long a manager may take to write a whole snapshot. */
    public static final Duration WRITE_TIMEOUT = Duration.ofMinutes(5);

    /**
     * How long a manager may take to fetch a snapshot over a slow link. A dead link is detected earlier, because it
     * delivers no data.
     */
    public static final Duration FETCH_TIMEOUT = Duration.ofDays(1);

    /** Timeout for each chunk of a snapshot. A link of 17 kB/s is fast enough to meet it. */
    public static final Duration CHUNK_TIMEOUT = Duration.ofMinutes(1);
}
