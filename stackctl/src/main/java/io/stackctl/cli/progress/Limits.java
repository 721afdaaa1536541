package io.stackctl.cli.progress;

import java.time.Duration;

/** Limits and intervals of the progress display. */
public final class Limits {
    private Limits() {}

    /** How long plain output is silent before it reports what it is waiting for. */
    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(30);

    /** The longest interval between unchanged reports. Some CI systems end a job after ten silent minutes. */
    static final Duration MAX_HEARTBEAT_INTERVAL = Duration.ofMinutes(5);

    /** The live view continues long lines only up to this height, so that it fits a terminal of 24 rows. */
    static final int MAX_WRAPPED_VIEW_LINES = 22;

    /** The redraw interval of the live view. */
    static final Duration FRAME_INTERVAL = Duration.ofMillis(120);

    /** The maximum number of services in the live view; more would scroll off the screen. */
    static final int MAX_LIVE_LINES = 40;

    /** The number of log lines shown for a failed task. */
    public static final int LOG_EXCERPT_LINES = 10;

    /** How long to wait for a stack's first status, even if the user's timeout is shorter. */
    public static final Duration FIRST_STATUS_TIMEOUT = Duration.ofSeconds(5);

    /** The maximum number of distinct failure causes per service that a waiting command counts and prints with logs. */
    public static final int MAX_FAILURES_PER_SERVICE = 3;

    /**
     * The maximum number of failed tasks that a waiting command remembers, so that its report can name the cause
     * after a rollback has removed them.
     */
    public static final int MAX_FAILED_TASKS = 10_000;

    /** The timeout for fetching a failed task's log. */
    public static final Duration LOG_EXCERPT_TIMEOUT = Duration.ofSeconds(5);
}
