package io.stackctl.node.control.probe;

import java.time.Duration;

/** Limits for connectivity checks and host checks. */
final class SurveyLimits {
    /** How long a node may take to start or stop its probe responder. */
    static final Duration RESPONDER_TIMEOUT = Duration.ofSeconds(3);

    /** How long a node may take to test its network paths, including all timeouts. */
    static final Duration PATH_PROBE_TIMEOUT = Duration.ofSeconds(12);

    /** Total network paths tested by all nodes. In a larger cluster, each node tests fewer. */
    static final int MAX_NETWORK_PATHS = 512;

    /** Maximum network paths tested by one node. */
    static final int MAX_TARGETS_PER_NODE = 32;

    /** Number of other nodes that a single node is tested against, in both directions. */
    static final int SINGLE_NODE_CHECK_TARGETS = 3;

    /** How long a change waits for nodes to report whether its new ports are free. A busy node needs seconds to find a port's holder. */
    static final Duration PORT_CHECK_TIMEOUT = Duration.ofSeconds(6);

    /** Short, because the check only warns, and runs at every deploy. */
    static final Duration FIREWALL_CHECK_TIMEOUT = Duration.ofSeconds(2);

    /** How long an operator's host check waits for the nodes' reports. */
    static final Duration HOST_CHECK_TIMEOUT = Duration.ofSeconds(5);

    /** Maximum ports in one query. */
    static final int MAX_PORTS = 2_048;

    /** Maximum lines about ports in use in one response. */
    static final int MAX_LINES = 10;

    /** How long a deploy waits for nodes to report whether they have its bind sources. */
    static final Duration BIND_CHECK_TIMEOUT = Duration.ofSeconds(2);

    /** How long the first deploy of a project's data directory waits for nodes to report what Compose left there. */
    static final Duration COMPOSE_DATA_TIMEOUT = Duration.ofSeconds(6);

    /** Maximum bind source paths in one query. */
    static final int MAX_BIND_PATHS = 256;

    /** The longest path in a query. Linux accepts none that is longer. */
    static final int MAX_PATH_LENGTH = 4_096;

    /** Maximum bind source paths that one line of a message lists, and maximum nodes that it lists for each path. */
    static final int MAX_NAMES = 3;

    private SurveyLimits() {}
}
