package io.stackctl.node.control.loop;

import java.time.Duration;

/** Queue limits and timeouts of the control loop. */
public final class LoopLimits {
    private LoopLimits() {}

    /** Capacity of the control loop's queue, with room for a report and an acknowledgement from every node. Senders block while it is full. */
    public static final int QUEUE_CAPACITY = 8192;

    /**
     * Maximum messages per control loop iteration, and therefore per transaction. {@code RevisionApplied} and
     * {@code UpdateDelayed} messages change no state and do not count.
     */
    public static final int MAX_MESSAGES_PER_ITERATION = 1024;

    /**
     * How long an iteration waits to batch messages from nodes, per node of the cluster. The wait grows with the
     * cluster because every iteration visits all nodes, and all sessions check every revision. A client request ends
     * the wait.
     */
    public static final Duration BATCH_DELAY_PER_NODE = Duration.ofNanos(50_000);

    /** While messages from nodes keep arriving, the wait is extended up to this multiple, unless a tick is due. */
    static final int MAX_BATCH_DELAY_MULTIPLE = 10;

    /** Maximum comparisons and messages that the sessions of one round share: several for each network that it changes. */
    static final int MAX_SHARED_RESULTS = 16_384;

    /** How long a request waits for space in the queue before it is rejected. */
    public static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(5);

    /** How long a client's request may take before its outcome is reported as unknown. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    /** How long to wait for a daemon to return when its port refuses connections, which shows that the host is up. */
    public static final Duration DAEMON_GRACE = Duration.ofSeconds(30);
}
