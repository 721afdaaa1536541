package io.stackctl.cli.commands.dashboard;

import java.time.Duration;

/** Limits and intervals of the dashboard. */
final class Limits {
    private Limits() {}

    /** The minimum interval between fetches of the cluster's state. People cannot read faster updates. */
    static final Duration MIN_FETCH_INTERVAL = Duration.ofMillis(500);

    /** How often an unchanged state is confirmed. It must be well below {@code LIVE_MILLIS} in connection.js. */
    static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);

    /** How often a page is told the age of its state, which also shows that the dashboard is running. */
    static final Duration AGE_INTERVAL = Duration.ofSeconds(1);

    /** The delay before retrying a manager that did not respond. */
    static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /** The heartbeat interval on an idle log stream, which detects closed pages. */
    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(10);

    /** The maximum number of concurrent page and log streams. */
    static final int MAX_STREAMS = 64;

    /** The number of past log lines that a page starts with. */
    static final long LOG_TAIL_LINES = 200;

    /** The maximum length of a log line, in characters. */
    static final int MAX_LOG_LINE_LENGTH = 8_000;

    /** The number of log lines that are shown with a failure. */
    static final int EXCERPT_LINES = 8;

    /** The longest wait for the log that is shown with a failure. */
    static final Duration EXCERPT_TIMEOUT = Duration.ofSeconds(10);

    /** The number of ended tasks that a service's page lists. */
    static final int MAX_ENDED_TASKS = 50;

    /** The number of events that the dashboard caches. */
    static final int MAX_CACHED_EVENTS = 20_000;

    /** The number of events that a view lists. */
    static final int MAX_LISTED_EVENTS = 200;

    /** How far before the last known event a query starts, because a new leader's clock may be behind. */
    static final Duration EVENT_OVERLAP = Duration.ofSeconds(30);

    /** The interval between usage samples, which is also the interval at which nodes report. */
    static final Duration USAGE_INTERVAL = Duration.ofSeconds(2);

    /** The time span of the usage charts. */
    static final Duration USAGE_WINDOW = Duration.ofMinutes(5);

    /** The number of samples after which a node that failed to report its usage is asked again. */
    static final int USAGE_RETRY_ROUNDS = 10;
}
