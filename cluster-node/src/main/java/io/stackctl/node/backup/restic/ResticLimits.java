package io.stackctl.node.backup.restic;

import java.time.Duration;

/**
 * How long restic may take.
 *
 * @param query how long restic may make no progress while it opens a repository or lists snapshots
 * @param transfer how long restic may make no progress in any other command
 * @param lock how long a command waits for the lock of another process
 */
record ResticLimits(Duration query, Duration transfer, Duration lock) {
    static final ResticLimits DEFAULT =
            new ResticLimits(Duration.ofSeconds(30), Duration.ofMinutes(2), Duration.ofMinutes(5));

    static final Duration COMMAND_TIMEOUT = Duration.ofDays(2);

    /** How long restic gets to remove its lock after an interrupt. */
    static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    /** The memory limit for a list of snapshots. */
    static final long MAX_LISTING_BYTES = 64 << 20;

    static final int MAX_OUTPUT_BYTES = 1 << 20;
    static final int MAX_MESSAGE_LENGTH = 400;
    static final int IDS_PER_COMMAND = 1000;
    static final int MAX_SETTING_LENGTH = 8 << 10;
    static final int MAX_CERTIFICATE_LENGTH = 64 << 10;
}
