package io.stackctl.node.dataplane.ingress;

import java.time.Duration;

/** Limits of the proxy for published ports. */
public final class IngressLimits {
    private IngressLimits() {}

    /** Maximum open connections through the proxy; each uses two sockets. Further connections are closed. Shared fairly between stacks. */
    public static final int MAX_CONNECTIONS = 8192;

    /**
     * Maximum connections per published port. At this limit the port stops accepting, and clients wait in the kernel's
     * backlog.
     */
    public static final int MAX_CONNECTIONS_PER_PORT = 4096;

    /** Connect timeout for one backend, after which the next is tried. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    /** How long a connection waits for its service's first backend, unless the port overrides it. */
    public static final Duration HOLD_TIMEOUT = Duration.ofSeconds(5);

    /** Maximum connections per published port that wait for a first backend. Further connections are closed. */
    public static final int MAX_HELD_PER_PORT = 256;

    /**
     * Maximum waiting connections across all published ports, which leaves the rest of the connection limit for
     * services that have backends.
     */
    public static final int MAX_HELD = 2048;

    /** Bytes that one direction of a connection may buffer before reading pauses. */
    public static final int MAX_BUFFER_BYTES = 64 * 1024;

    /** Total bytes that all connections may buffer before each is limited to a single read. */
    public static final long MAX_TOTAL_BUFFER_BYTES = 8L << 20;

    /** Maximum size of one read from a connection. */
    public static final int MAX_READ_BYTES = 64 * 1024;

    /**
     * Kernel receive buffer of a backend connection, in bytes. When a peer half-closes, Netty's epoll transport reads
     * everything that the kernel has buffered, even while reading is paused. Without this limit that is 6 MiB for a
     * slow download.
     */
    public static final int BACKEND_RECEIVE_BUFFER = 256 * 1024;

    /** Maximum clients tracked per published UDP port. The client that has been idle longest is evicted. */
    public static final int MAX_FLOWS_PER_PORT = 1024;

    /** A UDP flow expires after this long without traffic in either direction, as in Docker's proxy. */
    public static final Duration FLOW_IDLE_TIMEOUT = Duration.ofSeconds(90);

    /**
     * Maximum local addresses for which a published UDP port keeps a separate socket, so that replies come from the
     * right address.
     */
    public static final int MAX_REPLY_ADDRESSES = 64;
}
