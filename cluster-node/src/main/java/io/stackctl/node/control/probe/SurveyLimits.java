package io.stackctl.node.control.probe;

import java.time.Duration;

/** What one survey of the ways between nodes, or of their machines, may take. */
final class SurveyLimits {
    /** How long a node may take to begin or end its part, */
    static final Duration DOOR_STEP = Duration.ofSeconds(3);

    /** and to try its ways, with all that it waits for. */
    static final Duration WAYS_STEP = Duration.ofSeconds(12);

    /** Ways that all nodes try together; with more nodes each tries fewer, */
    static final int WAYS = 512;

    /** and that one node tries. */
    static final int TARGETS = 32;

    /** Nodes that try their way to a single one, and it to them. */
    static final int WITNESSES = 3;

    /** How long a change waits for nodes to say whether its new ports are free, */
    static final Duration NEW_PORTS = Duration.ofSeconds(2);

    /** and an operator for all that they find on their machines. */
    static final Duration HOSTS = Duration.ofSeconds(5);

    /** Ports in one question. */
    static final int PORTS = 2_048;

    /** Lines about taken ports in one answer to a change. */
    static final int LINES = 10;

    private SurveyLimits() {}
}
