package io.stackctl.node.dns;

import java.time.Duration;

/** Bounds of the name server. */
public final class DnsLimits {
    private DnsLimits() {}

    /** Queries that wait for a resolver of the host at one time; further ones are answered SERVFAIL at once. */
    public static final int QUERIES_IN_FLIGHT = 256;

    /** Connections to the name server that are open at one time; further ones are closed. */
    public static final int CONNECTIONS = 64;

    /** A connection to the name server that asks nothing for this long is closed. */
    public static final Duration CONNECTION_IDLE = Duration.ofSeconds(10);

    /** Bytes of one query; real ones stay far below, and we keep a copy of each that waits. */
    public static final int QUERY_BYTES = 4096;

    /** Bytes of an answer over UDP, whatever the client says that it takes. */
    public static final int UDP_ANSWER_BYTES = 4096;

    /** How long one resolver of the host may take before the next is asked; the third is asked within a client's usual 5 s. */
    public static final Duration UPSTREAM_TIMEOUT = Duration.ofMillis(1500);

    /** How long the last or only one may take, as with Docker: nothing is won by giving it up sooner. */
    public static final Duration LAST_UPSTREAM_TIMEOUT = Duration.ofSeconds(4);

    /** A resolver that did not answer is asked last for this long. */
    public static final Duration UPSTREAM_PENALTY = Duration.ofSeconds(10);

    /** Resolvers used of one list; a client has given up before a fourth could answer. */
    public static final int UPSTREAM_SERVERS = 3;

    /** The host's resolv.conf is looked at again at most this often. */
    public static final Duration RESOLV_CONF_RECHECK = Duration.ofSeconds(2);
}
