package io.stackctl.node.backup.agent;

import java.time.Duration;

/** The limits of backups and restores on a node. */
final class BackupLimits {
    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);

    /** The timeout for a dump command, and for a local copy of volumes. */
    static final Duration COPY_TIMEOUT = Duration.ofHours(12);

    static final Duration MEASURE_TIMEOUT = Duration.ofMinutes(10);

    /** How long restored data waits in a temporary directory for the manager's order to swap it into the volume. */
    static final Duration ACTIVATION_TIMEOUT = Duration.ofDays(2);

    /** How often the mirrors that are kept between backups are checked against the free space and their volumes. */
    static final Duration CACHE_CHECK_INTERVAL = Duration.ofSeconds(1);

    /** A starting daemon waits a day for the engine, to delete what the previous one left. */
    static final Duration CLEANUP_RETRY_INTERVAL = Duration.ofSeconds(3);

    static final long MAX_CLEANUP_ATTEMPTS = Duration.ofDays(1).dividedBy(CLEANUP_RETRY_INTERVAL);

    /** Long enough for a weekly schedule. */
    static final Duration MAX_MIRROR_IDLE_TIME = Duration.ofDays(8);

    /** Mirrors are kept while this share of the disk is free, but at least and at most these amounts. */
    static final int HEADROOM_PERCENT = 20;

    static final long MIN_HEADROOM_BYTES = 4L << 30;
    static final long MAX_HEADROOM_BYTES = 50L << 30;

    static final int MAX_REPLACED_COPIES = 10;
    static final int MAX_STDERR_LENGTH = 1000;

    private BackupLimits() {}
}
