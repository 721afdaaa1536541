package io.stackctl.node.limits;

import java.time.Duration;

/** Limits for disaster recovery: backup, restore, and recovery from a loss of quorum. */
public final class DisasterRecoveryLimits {
    private DisasterRecoveryLimits() {}

    /** Minimum length of a backup passphrase. */
    public static final int MIN_PASSPHRASE_LENGTH = 12;

    /** Maximum length of a backup passphrase. */
    public static final int MAX_PASSPHRASE_LENGTH = 1024;

    /** Maximum size in bytes of a backup's unencrypted header. */
    public static final int MAX_BACKUP_HEADER_BYTES = 4096;

    /** Key derivation iterations for a passphrase: about half a second of work per guess. */
    public static final int BACKUP_KEY_ROUNDS = 600_000;

    /** Maximum key derivation iterations that a backup file may specify. */
    public static final int MAX_BACKUP_KEY_ROUNDS = 10_000_000;

    /** Size in bytes of each chunk when a backup is streamed to a client. */
    public static final int BACKUP_CHUNK_BYTES = 256 << 10;

    /** Maximum size in bytes of a backup to restore. */
    public static final long MAX_BACKUP_BYTES = 4L << 30;

    /**
     * How far a restore advances the revision. It exceeds what the cluster can have written since the backup, so that
     * no node rejects the restored state as outdated.
     */
    public static final long RESTORE_REVISION_BUMP = 1_000_000_000L;

    /**
     * How far the only manager advances the revision after its log has lost changes. It exceeds the entries between two
     * snapshots, and is small enough that the restore of an earlier backup still takes precedence.
     */
    public static final long LOST_CHANGES_REVISION_BUMP = 1_000_000;

    /**
     * How long a removed manager stays blocked: effectively forever, but finite so that the order of removals is
     * preserved.
     */
    public static final Duration MANAGER_BLOCK_DURATION = Duration.ofDays(36_500);

    /** How long a manager has to respond to the leader before it counts as unreachable. */
    public static final Duration MANAGER_TIMEOUT = Duration.ofSeconds(1);

    /** How long a leaving manager may take to list the remaining managers. */
    public static final Duration LIST_MANAGERS_TIMEOUT = Duration.ofSeconds(8);

    /** How long a recovery waits for a quorum to respond before it makes this manager the only manager. */
    public static final Duration RECOVERY_QUORUM_TIMEOUT = Duration.ofSeconds(5);

    /** Timeout of each quorum check during that wait. */
    public static final Duration RECOVERY_CHECK_TIMEOUT = Duration.ofSeconds(1);

    /**
     * Stop grace period for containers when a manager leaves the cluster while locked by autolock, since it cannot read
     * each container's own setting. This is Docker's default.
     */
    public static final Duration LOCKED_LEAVE_GRACE = Duration.ofSeconds(10);
}
