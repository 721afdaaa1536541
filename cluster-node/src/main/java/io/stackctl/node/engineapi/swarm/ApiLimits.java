package io.stackctl.node.engineapi.swarm;

import java.time.Duration;

/** Limits of the Docker API's handlers. */
final class ApiLimits {
    /**
     * How long a request that can be served without a quorum waits for a quorum before it falls back to this manager's
     * last known state.
     */
    static final Duration QUORUM_WAIT = Duration.ofSeconds(2);

    /** How long a container waits for a new cluster network to be created on this node. */
    static final Duration NETWORK_WAIT = Duration.ofSeconds(15);

    /** The poll interval during {@link #NETWORK_WAIT}. */
    static final Duration NETWORK_POLL_INTERVAL = Duration.ofMillis(100);

    /** The delay before an event stream reconnects to the engine. */
    static final Duration RESUBSCRIBE_DELAY = Duration.ofSeconds(1);

    /** The longest regular expression in a filter, in characters. */
    static final int MAX_REGEX_LENGTH = 1_000;

    /** The maximum repetition count in a filter's regular expression. As in Go, nested counts are multiplied. */
    static final int MAX_REGEX_REPEATS = 1_000;

    /** How many removed networks an event stream remembers. */
    static final int MAX_REMOVED_NETWORKS = 256;

    /** How long a start of an ended container waits for the container that replaces it. */
    static final Duration SUCCESSOR_WAIT = Duration.ofSeconds(30);

    /** How often that start asks the engine for the new container. */
    static final Duration SUCCESSOR_POLL_INTERVAL = Duration.ofMillis(200);

    /** How many IDs of ended containers lead to their successors. The oldest is forgotten first. */
    static final int MAX_SUCCESSORS = 1024;

    private ApiLimits() {}
}
