package io.stackctl.node.backup.manager;

import java.time.Duration;

/** Limits for backups on a manager. */
final class BackupLimits {
    static final int MAX_REPOSITORIES = 10;

    /** The maximum combined size of a repository's location, credentials and CA certificate. */
    static final int MAX_ACCESS_BYTES = 64 << 10;

    /** The maximum number of concurrent client commands. Each may run restic on the leader. */
    static final int MAX_CALLS = 8;

    /** The maximum number of scheduled backups and resumed restores that run concurrently for one repository. */
    static final int MAX_JOBS = 4;

    /** How many nodes open a new repository at once, and how long they may take in total. */
    static final int MAX_NODE_CHECKS = 64;

    static final Duration NODE_CHECK_TIMEOUT = Duration.ofMinutes(2);

    /** How often the leader checks which backups are due. */
    static final Duration SCHEDULE_INTERVAL = Duration.ofSeconds(1);

    /** How often a waiting operation checks whether it can continue or was canceled. */
    static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How long a command waits for another one on the same volume, node or repository. */
    static final Duration QUEUE_TIMEOUT = Duration.ofHours(1);

    /** How long an upload that does not advance keeps the work of other repositories waiting. */
    static final Duration UPLOAD_STALL = Duration.ofSeconds(15);

    /** How long a backup of the cluster state waits for the leader to copy image layers from other managers. */
    static final Duration LAYER_TIMEOUT = Duration.ofSeconds(30);

    /** How long tasks may take to stop. */
    static final Duration TASK_STOP_TIMEOUT = Duration.ofMinutes(15);

    /** How long a restore waits for the services to run again. */
    static final Duration SERVICE_START_TIMEOUT = Duration.ofMinutes(5);

    /** How long a client waits for a new leader to complete its restore, and for how long that may keep failing. */
    static final Duration RESTORE_TIMEOUT = Duration.ofDays(2);

    static final Duration RESTORE_RETRY_TIMEOUT = Duration.ofMinutes(1);

    static final int MAX_REMEMBERED_RESTORES = 10_000;

    static final Duration CLIENT_STALL_TIMEOUT = Duration.ofMinutes(5);
    static final Duration MIN_RESTORE_RETRY_DELAY = Duration.ofSeconds(2);
    static final Duration MAX_RESTORE_RETRY_DELAY = Duration.ofMinutes(10);

    private BackupLimits() {}
}
