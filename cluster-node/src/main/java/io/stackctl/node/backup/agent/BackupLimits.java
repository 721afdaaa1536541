package io.stackctl.node.backup.agent;

import java.time.Duration;

/** The limits of backups and restores on a node. */
final class BackupLimits {
    static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);

    /** The timeout for a dump command, and for a local copy of volumes. */
    static final Duration COPY_TIMEOUT = Duration.ofHours(12);

    static final Duration MEASURE_TIMEOUT = Duration.ofMinutes(10);

    /** How long a staged restore waits for its activation. */
    static final Duration ACTIVATION_TIMEOUT = Duration.ofDays(2);

    /** A copy that takes longer is updated once more before the pause, which leaves fewer changes for the pause. */
    static final Duration SECOND_PASS_THRESHOLD = Duration.ofSeconds(3);

    static final int MAX_PAUSE_ATTEMPTS = 3;
    static final int MAX_REPLACED_COPIES = 10;
    static final int MAX_STDERR_LENGTH = 1000;

    private BackupLimits() {}
}
