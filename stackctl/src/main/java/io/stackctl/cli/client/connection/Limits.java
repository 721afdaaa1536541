package io.stackctl.cli.client.connection;

import java.time.Duration;

/** Timeouts and size limits of the client. */
public final class Limits {
    /** How long {@code run} tries to resume its stream. The node waits longer. */
    public static final Duration RUN_RECONNECT_TIMEOUT = Duration.ofMinutes(1);

    private Limits() {}

    /** The deadline of an ordinary call. */
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    /** The deadline of a long poll for a new revision. */
    public static final Duration LONG_POLL_DEADLINE = Duration.ofSeconds(60);

    /** The deadline for testing the network paths between nodes, which includes waiting for unresponsive nodes. */
    public static final Duration PROBE_TIMEOUT = Duration.ofSeconds(60);

    /** The deadline for leaving the swarm. Containers get a minute to stop and are then killed and removed. */
    public static final Duration LEAVE_TIMEOUT = Duration.ofMinutes(5);

    /**
     * The deadline of the calls that start the node: init, join, unlock and a change of address. The daemon continues
     * after the deadline, and its response, which may contain the unlock key, would be lost.
     */
    public static final Duration NODE_START_TIMEOUT = Duration.ofMinutes(2);

    /** The deadline for committing a deploy, during which the manager may query registries for digests. */
    public static final Duration DEPLOY_TIMEOUT = Duration.ofMinutes(2);

    /** The deadline for a restore, which loads a possibly large state and then holds an election. */
    public static final Duration RESTORE_TIMEOUT = Duration.ofMinutes(10);

    /**
     * The deadline for a recovery, in which the manager verifies that the other managers are gone and continues alone.
     */
    public static final Duration RECOVER_TIMEOUT = Duration.ofSeconds(90);

    /** The connect timeout of ssh. */
    static final Duration SSH_CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** How long to wait for the daemon behind an ssh connection. The user may first have to answer ssh's prompts. */
    static final Duration SSH_TIMEOUT = Duration.ofSeconds(60);

    /** How much a shell profile may print before the daemon's first frame, in bytes. */
    static final int MAX_SSH_TEXT_BYTES = 64 << 10;

    /** The connect timeout for a manager's TCP port. */
    static final Duration TCP_CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** How long to wait for one manager before also trying the next. */
    public static final Duration FAILOVER_DELAY = Duration.ofSeconds(1);

    /** The same for the first SSH host, because a login takes many round trips. */
    public static final Duration SSH_FAILOVER_DELAY = Duration.ofSeconds(3);

    /** How long a manager may take to reach a quorum before another one is preferred. */
    public static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(2);

    /** How long commands start with the manager that stood in for a context's host. */
    public static final Duration FALLBACK_PERIOD = Duration.ofMinutes(2);

    /** The maximum number of addresses to try: three for each of nine managers. */
    public static final int MAX_MANAGER_ADDRESSES = 27;

    /** How long an unused shared SSH connection stays open. */
    static final Duration SSH_IDLE_TIMEOUT = Duration.ofMinutes(5);

    /** How long a shared SSH connection may take to respond before it is replaced. */
    static final Duration SSH_REUSE_TIMEOUT = Duration.ofSeconds(4);

    /** The pause after a failed login. {@code ufw limit} blocks the sixth connection within 30 seconds. */
    static final Duration SSH_LOGIN_INTERVAL = Duration.ofSeconds(8);

    /** How long a TCP connection may be idle before a keepalive ping is sent. */
    static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(10);

    /** The timeout for the response to a keepalive ping. TCP needs up to twice an outage's length to resume. */
    static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(20);

    /** The maximum size of a client certificate file, in bytes. */
    static final int MAX_CERTIFICATE_BYTES = 256 << 10;

    /** The default lifetime of a client certificate. */
    public static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(30);

    /** The buffer size for copying between ssh and a socket, in bytes. */
    static final int COPY_BUFFER_BYTES = 32 << 10;

    /** The chunk size for sending a backup to the daemon, in bytes. */
    public static final int BACKUP_CHUNK_BYTES = 256 << 10;

    /** How long a call is retried while there is no leader or its outcome is unknown. */
    public static final Duration RETRY_TIMEOUT = Duration.ofSeconds(20);

    /** How long a command waits before it reports why it is waiting. */
    public static final Duration WAIT_BEFORE_NOTICE = Duration.ofSeconds(3);

    /** How long a command waits before it asks the manager for the cause of the delay. */
    public static final Duration WAIT_BEFORE_DIAGNOSIS = Duration.ofSeconds(1);

    /** How long a broken stream keeps trying to reconnect. */
    public static final Duration RECONNECT_TIMEOUT = Duration.ofMinutes(1);

    /** The first delay between attempts. Each further delay doubles. */
    public static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);

    /** The longest delay between attempts. An election takes about a second, so longer delays would waste time. */
    public static final Duration MAX_BACKOFF = Duration.ofMillis(500);

    /** The maximum size of a response in bytes, enough for the tasks of a very large cluster. */
    static final int MAX_RESPONSE_BYTES = 256 << 20;

    /** How long to wait for a connection to close before the process exits anyway. */
    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    /** How long a newly started daemon may take to respond on its socket. */
    public static final Duration DAEMON_START_TIMEOUT = Duration.ofSeconds(60);

    /** The number of daemon log lines shown when the daemon fails to start. */
    public static final int DAEMON_LOG_LINES = 20;

    /** The number of bytes read from the end of the daemon's log to find the last {@link #DAEMON_LOG_LINES} lines. */
    public static final int DAEMON_LOG_BYTES = 64 << 10;
}
