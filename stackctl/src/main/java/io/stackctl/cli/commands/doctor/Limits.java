package io.stackctl.cli.commands.doctor;

import java.time.Duration;

/** Thresholds and timeouts of the checks. */
final class Limits {
    private Limits() {}

    /** Free bytes on the data directory's disk below which the check warns. */
    static final long FREE_BYTES_WARN = 2L << 30;

    /** Free bytes below which the check fails, because the daemon will stop soon. */
    static final long FREE_BYTES_FAIL = 64L << 20;

    /** The latency of a small write with fsync above which every cluster change is slow. */
    static final Duration FSYNC_LATENCY_WARN = Duration.ofMillis(50);

    /** The number of writes that are timed. The check uses the second slowest. */
    static final int FSYNC_SAMPLES = 5;

    /**
     * The remaining certificate lifetime below which the check warns, because renewal must have been failing for a long
     * time.
     */
    static final Duration CERTIFICATE_REMAINING_WARN = Duration.ofDays(7);

    /** The maximum clock skew; the daemon warns at the same threshold. */
    static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(5);

    /** The timeout for connecting to a manager. */
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /**
     * How long a client may wait for a response on a half-closed connection. Daemons set this value where the kernel
     * supports it.
     */
    static final Duration CLOSE_WAIT_TIMEOUT = Duration.ofHours(12);

    /** The percentage of the pools' subnets in use at which the check warns. */
    static final int POOL_WARN_PERCENT = 90;
}
