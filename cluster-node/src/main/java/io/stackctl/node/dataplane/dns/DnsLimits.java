package io.stackctl.node.dataplane.dns;

import java.time.Duration;

/** Limits of the DNS server. */
public final class DnsLimits {
    private DnsLimits() {}

    /** Maximum concurrent queries to upstream resolvers. Further queries get SERVFAIL immediately. Shared fairly between stacks and tasks. */
    public static final int MAX_QUERIES_IN_FLIGHT = 256;

    /**
     * Maximum open TCP connections, shared fairly between stacks and tasks. Further connections are closed. A lookup of a large
     * service needs TCP, and all its tasks may look each other up at once.
     */
    public static final int MAX_CONNECTIONS = 512;

    /** A TCP connection without a query for this long is closed. */
    public static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

    /** Maximum query size. Real queries are far smaller, and a copy of each pending query is kept. */
    public static final int MAX_QUERY_BYTES = 4096;

    /** Maximum UDP response size, whatever size the client advertises. */
    public static final int MAX_UDP_RESPONSE_BYTES = 4096;

    /**
     * Timeout before the next upstream resolver is tried. It lets the third resolver be tried within a client's usual
     * timeout of 5 s.
     */
    public static final Duration UPSTREAM_TIMEOUT = Duration.ofMillis(1500);

    /** Timeout for the last or only resolver, as in Docker. Giving up sooner gains nothing. */
    public static final Duration LAST_UPSTREAM_TIMEOUT = Duration.ofSeconds(4);

    /** A resolver that did not respond is tried last for this long. */
    public static final Duration UPSTREAM_PENALTY = Duration.ofSeconds(10);

    /** Maximum resolvers used from one list. A client gives up before a fourth could respond. */
    public static final int MAX_UPSTREAM_SERVERS = 3;

    /** Minimum interval between checks of the host's resolv.conf. */
    public static final Duration RESOLV_CONF_INTERVAL = Duration.ofSeconds(2);
}
