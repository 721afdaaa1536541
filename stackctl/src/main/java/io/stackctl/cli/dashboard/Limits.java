package io.stackctl.cli.dashboard;

import java.time.Duration;

/** Limits and intervals of the dashboard. */
final class Limits {
    private Limits() {}

    /** The minimum interval between fetches of the cluster's state. People cannot read faster updates. */
    static final Duration PACE = Duration.ofMillis(500);

    /** The delay before retrying a manager that did not respond. */
    static final Duration AGAIN = Duration.ofSeconds(2);

    /** The heartbeat interval on an idle stream, which detects closed pages. */
    static final Duration BEAT = Duration.ofSeconds(10);

    /** The maximum number of concurrent page and log streams. */
    static final int STREAMS = 64;

    /** The number of past log lines that a page starts with. */
    static final long LOG_LINES = 200;

    /** The maximum length of a log line, in characters. */
    static final int LOG_LINE = 8_000;
}
