package io.stackctl.node.trust;

import java.time.Duration;

/** Limits for connections between nodes and for obtaining certificates. */
public final class TrustLimits {
    private TrustLimits() {}

    /** The maximum number of concurrent calls on one connection. */
    public static final int MAX_CALLS_PER_CONNECTION = 1024;

    /** The timeout for connecting to another node. Allows for one lost packet. */
    public static final Duration DIAL_TIMEOUT = Duration.ofSeconds(3);

    /** The TLS handshake timeout. */
    public static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);

    /** The maximum number of TLS handshakes that a node's port starts at once. */
    public static final int MAX_HANDSHAKES = 16;

    /** How long a handshake counts towards {@link #MAX_HANDSHAKES}. */
    public static final Duration HANDSHAKE_PERMIT_TIMEOUT = Duration.ofSeconds(1);

    /** The maximum number of connections that wait for their handshake. The oldest is closed to make room. */
    public static final int MAX_QUEUED_HANDSHAKES = 4096;

    /** The minimum keepalive interval. Nodes that ping more often are disconnected. */
    public static final Duration MIN_KEEP_ALIVE_INTERVAL = Duration.ofSeconds(5);

    /** How long a connection to another node may be idle before a keepalive ping is sent. */
    public static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(10);

    /** How long to wait for the keepalive response before closing the connection. TCP needs up to twice an outage's length to resume. */
    public static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(20);

    /** The timeout for one join or certificate renewal call to a manager. */
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    /** How long a joining host waits for a busy manager, or for the managers to elect a leader. */
    public static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);

    /**
     * The maximum number of connection resets in one join. A busy manager resets a connection after {@link
     * #DIAL_TIMEOUT}, whereas a wrong address resets it immediately.
     */
    public static final int MAX_JOIN_RESETS = 10;

    /** The delay between join attempts. */
    public static final Duration JOIN_RETRY_DELAY = Duration.ofMillis(200);

    /** The maximum number of redirects that a joining host follows. */
    public static final int MAX_REDIRECTS = 4;

    /** The delay before the first retry of a certificate renewal. It doubles with each retry, as in Docker. */
    public static final Duration MIN_RENEW_RETRY_DELAY = Duration.ofSeconds(5);

    /** The maximum delay between certificate renewal attempts. */
    public static final Duration MAX_RENEW_RETRY_DELAY = Duration.ofHours(1);

    /** Clock skew above this causes a warning. */
    public static final Duration CLOCK_SKEW_WARNING = Duration.ofSeconds(5);

    /** Clock skew above this prevents joining, because a certificate could be not yet valid or already expired. */
    public static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(30);

    /** The connect and read timeout for an external CA, as in Docker. */
    public static final Duration EXTERNAL_CA_TIMEOUT = Duration.ofSeconds(5);

    /** The maximum size of an external CA's response, in bytes. */
    public static final int MAX_EXTERNAL_RESPONSE_BYTES = 1 << 20;

    /** The window over which nodes spread their renewals during a root rotation. */
    public static final Duration ROTATION_JITTER = Duration.ofSeconds(3);
}
