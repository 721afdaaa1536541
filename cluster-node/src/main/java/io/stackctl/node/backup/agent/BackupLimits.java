package io.stackctl.node.backup.agent;

import java.time.Duration;

/** The limits of backups and restores on a node. */
final class BackupLimits {
    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);

    /** The timeout for a dump command, and for a local copy of volumes. */
    static final Duration COPY_TIMEOUT = Duration.ofHours(12);

    /** How long a backup without room for a mirror waits for earlier backups to release theirs. */
    static final Duration MIRROR_WAIT = Duration.ofHours(1);

    /** How long restored data waits in a temporary directory for the manager's order to swap it into the volume. */
    static final Duration ACTIVATION_TIMEOUT = Duration.ofDays(2);

    /** A starting daemon waits a day for the engine, to delete what the previous one left. */
    static final Duration CLEANUP_RETRY_INTERVAL = Duration.ofSeconds(3);

    static final long MAX_CLEANUP_ATTEMPTS = Duration.ofDays(1).dividedBy(CLEANUP_RETRY_INTERVAL);

    static final int MAX_REPLACED_COPIES = 10;
    static final int MAX_STDERR_LENGTH = 1000;

    private BackupLimits() {}
}
