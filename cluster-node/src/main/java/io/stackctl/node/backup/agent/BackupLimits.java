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

    /**
     * If the first copy of the volumes takes longer than this, a second pass runs before the containers are paused,
     * which leaves fewer changes to copy while they are paused.
     */
    static final Duration SECOND_PASS_THRESHOLD = Duration.ofSeconds(3);

    static final int MAX_PAUSE_ATTEMPTS = 3;
    static final int MAX_REPLACED_COPIES = 10;
    static final int MAX_STDERR_LENGTH = 1000;

    private BackupLimits() {}
}
