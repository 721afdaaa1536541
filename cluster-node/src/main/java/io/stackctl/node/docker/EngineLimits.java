package io.stackctl.node.docker;

import java.time.Duration;

/** Limits for calls to the engine. */
public final class EngineLimits {
    /** How much of an image's {@code /etc/passwd} or {@code /etc/group} is read. */
    public static final int MAX_ACCOUNT_FILE_BYTES = 1024 * 1024;

    /** How many pairs of an image and a user are remembered with their IDs. */
    public static final int MAX_RESOLVED_USERS = 1000;

    private EngineLimits() {}

    /** The maximum number of concurrent image pulls, shared fairly between stacks. */
    public static final int MAX_PULLS_IN_FLIGHT = 3;

    /** The maximum number of stored images that are loaded concurrently, shared fairly between stacks. */
    public static final int MAX_LOADS_IN_FLIGHT = 3;

    /** The size of one log file of a task whose log is rotated. */
    public static final int LOG_FILE_MEGABYTES = 20;

    /** The number of log files of a task whose log is rotated. */
    public static final int LOG_FILES = 5;

    /** How long a stop may take beyond its grace period. Recent engines give up on a killed container after 12 s. */
    public static final Duration KILL_TIMEOUT = Duration.ofSeconds(20);

    /** The maximum total size of a node's secrets and configs, in bytes. */
    public static final long SECRET_FILES_BYTES = 512L << 20;

    /** The timeout for a mount command. */
    public static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(10);

    /** The maximum number of engine connections. Each call in flight and each event stream uses one. */
    public static final int MAX_CONNECTIONS = 256;

    /**
     * The maximum number of connections in each pool for long-running calls. There is one pool for clients' event
     * streams, one for their log and stats streams, and one for container stops.
     */
    public static final int MAX_LONG_CALLS = 2_048;

    /** The timeout for connecting to the engine's socket. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** The timeout for one engine call. Container operations can be slow on a slow disk. */
    public static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);

    /** The maximum number of bytes read from an error response. */
    public static final int MAX_ERROR_BYTES = 64 * 1024;

    /**
     * The maximum length of an engine response that the daemon rewrites before passing it to a Docker API client,
     * enough for about 4,000 containers.
     */
    public static final int MAX_REWRITTEN_RESPONSE_CHARS = 8 << 20;

    /** The read size for a command's output, in bytes. */
    public static final int STREAM_BYTES = 32 << 10;

    /** The maximum size of the response headers, in bytes. */
    public static final int MAX_HEADER_BYTES = 16 << 10;

    /** How long to wait for the exit code of a command that has closed its output. */
    public static final Duration EXIT_CODE_TIMEOUT = Duration.ofSeconds(10);

    /** The poll interval for the PID and the exit code of a process. */
    public static final Duration PROCESS_POLL_INTERVAL = Duration.ofMillis(20);

    /** How long the engine may take to report the PID of an exec that it has begun to start. */
    public static final Duration EXEC_START_TIMEOUT = Duration.ofSeconds(10);

    /** The maximum number of symbolic links followed in a container. */
    public static final int MAX_SYMLINKS = 16;

    /** The timeout for the engine's {@code /info} call, after which the node reports that it has no engine. */
    public static final Duration DESCRIBE_TIMEOUT = Duration.ofSeconds(10);
}
