package io.stackctl.node.backup.agent;

import java.time.Duration;

/** The limits of backups and restores on a node. */
final class BackupLimits {
    static final Duration HEARTBEAT = Duration.ofSeconds(2);

    /** The time for a dump command, and for a local copy of volumes. */
    static final Duration COPY = Duration.ofHours(12);

    static final Duration MEASURING = Duration.ofMinutes(10);

    /** How long a staged restore waits for its activation. */
    static final Duration ACTIVATION = Duration.ofDays(2);

    /** A copy that takes longer is updated once more before the pause, which leaves fewer changes for the pause. */
    static final Duration SHORT_PASS = Duration.ofSeconds(3);

    static final int PAUSE_ATTEMPTS = 3;
    static final int REPLACED_COPIES = 10;
    static final int STDERR_CHARACTERS = 1000;

    private BackupLimits() {}
}
