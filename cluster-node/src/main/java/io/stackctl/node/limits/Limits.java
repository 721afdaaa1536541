package io.stackctl.node.limits;

import java.time.Duration;

/** Limits shared by several parts of the daemon. Each part keeps its other limits in its own class. */
public final class Limits {
    private Limits() {}

    /** The platform threads for Docker API writes and received Raft entries. Further work uses virtual threads. */
    public static final int MAX_WRITE_THREADS = 4;

    /** How long such a thread is kept without work. */
    public static final Duration WRITE_THREAD_IDLE_TIMEOUT = Duration.ofSeconds(30);

    /** How long to wait for a component of the daemon to close. */
    public static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** How long a daemon that announced its shutdown may stay offline before its node is marked down. */
    public static final Duration ANNOUNCED_SHUTDOWN_GRACE = Duration.ofSeconds(60);

    /** Delay before the second attempt of an engine call. It doubles with each further attempt. */
    public static final Duration MIN_ENGINE_RETRY_DELAY = Duration.ofMillis(200);

    /** Maximum delay between attempts of an engine call. */
    public static final Duration MAX_ENGINE_RETRY_DELAY = Duration.ofSeconds(5);

    /** The heartbeat interval, except in large clusters ({@link NodeLimits#heartbeatInterval}). */
    public static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

    /** How long a receiver may stop reading before its stream is abandoned. */
    public static final Duration SEND_TIMEOUT = Duration.ofSeconds(30);

    /** Idle time after which a client is sent a keepalive ping. */
    public static final Duration CLIENT_PING_INTERVAL = Duration.ofSeconds(20);

    /** How long a client has to respond to a keepalive ping before it is disconnected and loses its locks. */
    public static final Duration CLIENT_PING_TIMEOUT = Duration.ofSeconds(20);

    /** Maximum message size in bytes. The largest message is a deploy with many large configs. */
    public static final int MAX_MESSAGE_BYTES = 64 << 20;

    /**
     * Minimum number of heartbeats within the node-down timeout. A longer timeout does not lengthen the heartbeat
     * interval.
     */
    public static final int HEARTBEATS_PER_DOWN_TIMEOUT = 5;

    /** Number of missed heartbeats after which a session counts as lost. */
    public static final int MAX_MISSED_HEARTBEATS = 3;

    /**
     * The minimum time without a response before an agent looks for another manager. This is three heartbeat intervals,
     * so the agent finds the next leader before that leader marks its node down.
     */
    public static final Duration MIN_MANAGER_TIMEOUT = Duration.ofSeconds(3);
}
