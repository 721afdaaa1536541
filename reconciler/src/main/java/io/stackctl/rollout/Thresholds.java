package io.stackctl.rollout;

import java.time.Duration;

/** The counts and times by which tasks are judged. The manual lists them with the backoff limits of {@code cluster.Limits}. */
public final class Thresholds {
    /** The failures in a row that make a crash loop. */
    public static final int CRASH_LOOP = 2;

    /** From this count on, a loop is notified and fails a move. Two failures may only mean that another service is starting too. */
    public static final int LASTING_CRASH_LOOP = 3;

    /** How long a task may lack a node or its data until that counts. The scheduler or the node may not have noticed a change yet. */
    public static final Duration BLOCKED_GRACE = Duration.ofSeconds(10);

    /** How long a running task gets to open a port that it may not be meant to open. */
    public static final Duration LISTEN_WAIT = Duration.ofSeconds(30);

    /** Caps the probation after a single crash, and the monitor period of a command that starts tasks outside a rollout. */
    static final Duration MAX_WATCH = Duration.ofMinutes(1);

    /** A successful exit within this time is a failure, however short the monitor period, unless a project's worker makes it. */
    static final Duration MIN_RUN = Duration.ofSeconds(1);

    /** A service that fails later than this after its start is not taken for a migration that refuses a newer schema. */
    static final Duration LONGEST_REFUSAL = Duration.ofMinutes(5);

    private Thresholds() {}
}
