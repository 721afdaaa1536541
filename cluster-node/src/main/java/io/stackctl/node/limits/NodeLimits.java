package io.stackctl.node.limits;

import java.time.Duration;

/** Limits on node descriptions, and timeouts for silent nodes. */
public final class NodeLimits {
    private NodeLimits() {}

    /** Maximum size in bytes of a node description, most of which is engine labels. */
    public static final int DESCRIPTION_BYTES = 32 << 10;

    /** Maximum length of a host name. */
    public static final int HOSTNAME_LENGTH = 255;

    /**
     * Maximum nodes whose state changes in one turn, so that even the largest descriptions fit into one transaction.
     */
    public static final int CHANGED_PER_TURN = 200;

    /**
     * Minimum time that a new leader gives nodes to connect, however short the node-down timeout is. They must notice
     * that the previous leader is silent ({@link Limits#MANAGER_SILENCE}) and then find the new leader.
     */
    public static final Duration FIND_LEADER = Duration.ofSeconds(5);

    /**
     * Time that a new leader gives nodes whose daemon is running. After an outage of all managers or a restore, their
     * reconnect backoff has grown long.
     */
    public static final Duration MEET_LEADER = Duration.ofSeconds(15);

    /** Maximum number of nodes in a cluster. */
    public static final int NODES = 10_000;
}
