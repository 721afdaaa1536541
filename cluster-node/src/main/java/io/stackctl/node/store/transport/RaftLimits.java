package io.stackctl.node.store.transport;

import java.time.Duration;

/** Limits of Raft traffic between managers. */
public final class RaftLimits {
    private RaftLimits() {}

    /**
     * How long a leader may be silent before another is elected. This value performed best in measurements of 300, 600
     * and 1000 ms. The property is for tests that run several clusters on one overloaded host.
     */
    public static final Duration ELECTION_TIMEOUT = Duration.ofMillis(Long.getLong("stackctl.election-millis", 600));

    /**
     * The factor by which the election timeout can grow on slow managers. A leader keeps its heartbeat interval for its whole
     * term, and that must also suit the normal timeout.
     */
    public static final int MAX_ELECTION_BACKOFF = 4;

    /** Timeout of a call between managers, after which all pending requests on its stream fail. */
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The assumed minimum bandwidth between managers, in bytes per second. Timeouts grow with entry size at this rate.
     */
    public static final int MIN_BYTES_PER_SECOND = 128 << 10;

    /** Maximum in-flight AppendEntries requests that carry entries, per follower. */
    public static final int MAX_IN_FLIGHT = 64;

    /** How many messages a follower requests from its stream at once. Each such request wakes an event loop. */
    static final int READ_AHEAD = 8;

    /** Maximum in-flight entry bytes to all managers combined. Beyond this, each manager gets only a few messages. */
    public static final long MAX_BYTES_IN_FLIGHT = 4 << 20;
}
