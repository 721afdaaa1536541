package io.stackctl.node.agent.probe;

import java.time.Duration;

/** What trying out the ways between nodes, and a look at the machine, may take. */
public final class ProbeLimits {
    /** Where nodes send back what others send them: the port of the protocol that does just that. */
    public static final int PORT = 7;

    /** How long a node answers the others, should no manager end it before. */
    static final Duration DOOR = Duration.ofSeconds(30);

    /** How long a connection may take. */
    public static final Duration CONNECT = Duration.ofSeconds(2);

    /** How long to wait for a datagram to come back; nodes are within 100 ms of each other. */
    static final Duration DATAGRAM = Duration.ofMillis(400);

    /** How often a datagram is sent before it counts as lost: the first may be, while the kernel learns the way. */
    static final int DATAGRAM_TRIES = 3;

    /** How long {@link #STREAM_BYTES} may take there and back. */
    static final Duration STREAM = Duration.ofSeconds(3);

    /** Many full packets, and nothing to a network. */
    static final int STREAM_BYTES = 64 << 10;

    /** How long two nodes may take to agree on keys: a first packet that is lost is sent again after 5 s. */
    static final Duration HANDSHAKE = Duration.ofSeconds(6);

    /** The largest packet on any underlay that is in use. */
    static final int PACKET = 9_216;

    /** Streams that a node answers at one time. */
    static final int STREAMS = 64;

    /** Ways that one node tries at one time. */
    static final int TARGETS = 32;

    /** Taken ports that one answer names: finding a port's process means reading the open files of all. */
    static final int TAKEN_PORTS = 8;

    /** Answers that wait to be said. */
    static final int ANSWERS = 256;

    private ProbeLimits() {}
}
