package io.stackctl.cli.provision;

import java.time.Duration;

/** Limits for setting up and upgrading hosts. */
final class Limits {
    /**
     * The timeout for one step of {@code host.sh}. A step may wait ten minutes for a package manager's lock, and then
     * download the engine.
     */
    static final Duration STEP_TIMEOUT = Duration.ofMinutes(30);

    /** How long a node may take to become healthy after it has joined or restarted. */
    static final Duration HEALTH_TIMEOUT = Duration.ofMinutes(3);

    static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** The delay before the first message that an installation is still running. */
    static final Duration NOTICE_DELAY = Duration.ofSeconds(30);

    /**
     * The maximum number of concurrent installations. It is limited because their uploads share the client's bandwidth.
     */
    static final int MAX_PARALLEL_INSTALLS = 8;

    /** A step that prints more than this fails. */
    static final int MAX_OUTPUT_BYTES = 1 << 20;

    /** The disk space needed for the engine, the package and its temporary copy. */
    static final int MIN_FREE_MEBIBYTES = 2048;

    /**
     * The largest allowed difference between a host's clock and the client's. Certificates and schedules depend on the
     * clocks.
     */
    static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    private Limits() {}
}
