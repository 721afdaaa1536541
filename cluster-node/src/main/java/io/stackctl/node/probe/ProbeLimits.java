package io.stackctl.node.probe;

import java.time.Duration;

/** Limits for connectivity probes and host checks. */
public final class ProbeLimits {
    /** The port on which nodes echo probe packets: the standard echo port. */
    public static final int PORT = 7;

    /** How long a node responds to probes unless a manager ends the probe earlier. */
    public static final Duration RESPONDER_LIFETIME = Duration.ofSeconds(30);

    /** The TCP connect timeout. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /** How long to wait for a datagram's echo. The round-trip time between nodes is under 100 ms. */
    public static final Duration DATAGRAM_TIMEOUT = Duration.ofMillis(400);

    /**
     * How many times a datagram is sent before it counts as lost. The first may be dropped while the kernel resolves
     * the path.
     */
    public static final int DATAGRAM_ATTEMPTS = 3;

    /** The timeout for the round trip of {@link #STREAM_BYTES}. */
    public static final Duration STREAM_TIMEOUT = Duration.ofSeconds(3);

    /**
     * The number of bytes sent in a TCP probe: enough for many full-size packets, but a negligible load on the network.
     */
    public static final int STREAM_BYTES = 64 << 10;

    /** The timeout for the WireGuard handshake between two nodes. A lost first packet is resent after 5 s. */
    public static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(6);

    /** The largest packet size on any common underlay network. */
    public static final int MAX_PACKET_BYTES = 9_216;

    /** The maximum number of TCP probes that a node responds to concurrently. */
    public static final int MAX_STREAMS = 64;

    /** The maximum number of network paths that a node probes concurrently. */
    public static final int MAX_TARGETS = 32;

    /**
     * The maximum number of occupied ports in one report. The limit is low because finding a port's process requires
     * reading the open files of all processes.
     */
    public static final int MAX_OCCUPIED_PORTS = 8;

    /** Maximum ports blocked by firewalls in one report. */
    public static final int MAX_BLOCKED_PORTS = 64;

    /** The maximum number of results waiting to be sent. */
    public static final int MAX_PENDING_RESULTS = 256;

    /** How long the file system may take to tell whether paths exist. */
    public static final Duration FILE_CHECK_TIMEOUT = Duration.ofMillis(1_500);

    private ProbeLimits() {}

    /** How long a probe of a node's port may take before the host counts as unreachable. */
    public static final Duration NODE_PORT_TIMEOUT = Duration.ofSeconds(1);
}
