package io.stackctl.node.limits;

import java.time.Duration;

/** Buffer limits and timeouts for streaming container logs. */
public final class LogLimits {
    /**
     * Maximum size in bytes of one log frame from the engine. Most engines split output at 16 KiB and prepend a
     * timestamp.
     */
    public static final int MAX_FRAME_BYTES = 1 << 20;

    /** Maximum line length in bytes. Longer lines are split. */
    public static final int MAX_LINE_BYTES = 1 << 20;

    /** Maximum bytes buffered in the incomplete lines of one log request. With many tasks, lines are split earlier. */
    public static final int MAX_BYTES_PER_REQUEST = 16 << 20;

    /**
     * Lines are never split below this length. Also the unit for counting queued lines: a longer line counts as
     * several.
     */
    public static final int MIN_SPLIT_BYTES = 32 << 10;

    /** Maximum concurrent log requests on a node, shared fairly between stacks. */
    public static final int MAX_REQUESTS = 64;

    /** Maximum queued lines per log request. Container logs are read no faster than the queue drains. */
    public static final int MAX_QUEUED_LINES = 256;

    /** Minimum queue capacity per task, however many tasks are requested. */
    public static final int MIN_LINES_PER_TASK = 16;

    /** When following, how long a line waits for earlier lines from other tasks and nodes. */
    public static final Duration REORDER_DELAY = Duration.ofMillis(200);

    /** How many times the remaining lines are requested from a node after the connection to it is lost. */
    public static final int MAX_ATTEMPTS = 3;

    /**
     * How long a log request waits for a node that is up but has no session. Longer than a node needs to find a new
     * leader.
     */
    public static final Duration NODE_TIMEOUT = Duration.ofSeconds(8);

    /** Maximum lines in one message. */
    public static final int MAX_LINES_PER_CHUNK = 128;

    /** How often a log request checks whether all its containers have exited. */
    public static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private LogLimits() {}
}
