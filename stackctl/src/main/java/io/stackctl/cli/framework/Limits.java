package io.stackctl.cli.framework;

import java.time.Duration;

/** Timeouts, poll intervals and size limits of the commands. */
public final class Limits {
    /** The first poll interval of {@code run}, which grows to {@link #TASK_POLL_INTERVAL}. */
    public static final Duration FIRST_TASK_POLL_INTERVAL = Duration.ofMillis(50);

    /** How long {@code run} waits for the status of a task whose stream has ended. */
    public static final Duration TASK_STATUS_TIMEOUT = Duration.ofMinutes(1);

    /** The output that {@code run} discards after stdout was closed, so that {@code | head} does not interrupt a migration. */
    public static final long MAX_DISCARDED_BYTES = 16 << 20;

    private Limits() {}

    /** The interval between two samples of the managers' replication progress. */
    public static final Duration DIAGNOSIS_SAMPLE_INTERVAL = Duration.ofSeconds(1);

    /** The poll interval during a root CA rotation. */
    public static final Duration ROTATION_POLL_INTERVAL = Duration.ofMillis(500);

    /** The default timeout for a deploy or a removal. */
    public static final Duration WAIT_TIMEOUT = Duration.ofMinutes(10);

    /** The delay before {@code swarm join} reports that it is still waiting. */
    public static final Duration JOIN_NOTICE_DELAY = Duration.ofSeconds(3);

    /** The delay before {@code swarm leave} reports what it is waiting for. */
    public static final Duration LEAVE_NOTICE_DELAY = Duration.ofSeconds(5);

    /** The poll interval while a node drains. */
    public static final Duration DRAIN_POLL_INTERVAL = Duration.ofMillis(500);

    /** The default wait for a stack's lock, which matches the lock holder's default timeout. */
    public static final Duration LOCK_TIMEOUT = WAIT_TIMEOUT;

    /** A secret must be smaller than this many bytes, as in Docker. */
    public static final int SECRET_SIZE_LIMIT = 512_000;

    /** A config must be smaller than this many bytes, as in Docker. */
    public static final int CONFIG_SIZE_LIMIT = 1_024_000;

    /** The buffer size for copying between the daemon and the standard streams. */
    public static final int COPY_BUFFER_SIZE = 32 << 10;

    /** The maximum number of contexts per user. */
    static final int MAX_CONTEXTS = 1_000;

    /** The minimum length of a backup passphrase, which the daemon also enforces. */
    public static final int MIN_PASSPHRASE_LENGTH = 12;

    /** The maximum number of bytes read for a passphrase. */
    public static final int MAX_PASSPHRASE_BYTES = 4096;

    /** The interval at which a task's state is polled while it produces no output. */
    public static final Duration TASK_POLL_INTERVAL = Duration.ofMillis(500);

    /** How long the terminal width is cached. */
    static final Duration WIDTH_REFRESH_INTERVAL = Duration.ofSeconds(1);

    /** The timeout for {@code stty} to report the terminal size. */
    static final Duration STTY_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The timeout for {@code stty} to change terminal modes. It is generous so that a busy host does not leave the
     * terminal half configured.
     */
    static final Duration TERMINAL_MODE_TIMEOUT = Duration.ofSeconds(10);

    /** The timeout for a Docker credential helper, which may wait for the user to unlock a keyring. */
    public static final Duration CREDENTIAL_HELPER_TIMEOUT = Duration.ofSeconds(60);

    /** The maximum size of a credential helper's response. */
    public static final int MAX_CREDENTIAL_BYTES = 64 << 10;
}
