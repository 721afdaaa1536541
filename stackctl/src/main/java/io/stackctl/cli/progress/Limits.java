package io.stackctl.cli.progress;

import java.time.Duration;

/** Limits and intervals of the progress display. */
public final class Limits {
    private Limits() {}

    /** The longest interval at which plain output reports what it is waiting for. */
    static final Duration HEARTBEAT = Duration.ofSeconds(30);

    /** The redraw interval of the live view. */
    static final Duration FRAME = Duration.ofMillis(120);

    /** The maximum number of services in the live view; more would scroll off the screen. */
    static final int LIVE_LINES = 40;

    /** The number of log lines shown for a failed task. */
    public static final int LOG_EXCERPT_LINES = 10;

    /** How long to wait for a stack's first status, even if the user's timeout is shorter. */
    public static final Duration FIRST_STATE = Duration.ofSeconds(5);

    /** The maximum number of different failures per service that one wait prints with logs and counts. */
    public static final int FAILURES_OF_SERVICE = 3;

    /** The maximum number of failed tasks that one wait remembers, to explain a status message that names one. */
    public static final int FAILED_TASKS = 10_000;

    /** The timeout for fetching a failed task's log. */
    public static final Duration LOG_EXCERPT_TIME = Duration.ofSeconds(5);
}
