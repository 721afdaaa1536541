package io.stackctl.node.limits;

import java.time.Duration;

/** Limits on node descriptions, and timeouts for silent nodes. */
public final class NodeLimits {
    private NodeLimits() {}

    /** Maximum size in bytes of a node description, most of which is engine labels. */
    public static final int MAX_DESCRIPTION_BYTES = 32 << 10;

    /** How many characters of a node's unrecorded volume names the cluster stores. They do not count as part of its description. */
    public static final int MAX_UNRECORDED_VOLUME_CHARACTERS = 8 << 10;

    /** Maximum length of a host name. */
    public static final int MAX_HOSTNAME_LENGTH = 255;

    /**
     * Maximum nodes whose state changes in one iteration of the control loop, so that even the largest descriptions fit
     * into one transaction.
     */
    public static final int MAX_CHANGED_PER_ITERATION = 200;

    /**
     * Minimum time that a new leader gives nodes to connect, however short the node-down timeout is. They must notice
     * that the previous leader is silent ({@link Limits#MIN_MANAGER_TIMEOUT}) and then find the new leader.
     */
    public static final Duration FIND_LEADER_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Time that a new leader gives a node to reconnect if the node's daemon is known to be running. After an outage of
     * all managers or a restore, the nodes' reconnect backoff has grown long.
     */
    public static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(15);

    /** The number of nodes at which a cluster counts as large and gets longer timeouts. */
    public static final int LARGE_CLUSTER = 100;

    /** Maximum number of nodes in a cluster: the size in the scale benchmark, with room for managers and for replacing nodes. */
    public static final int MAX_NODES = 2_500;

    /** The longest heartbeat interval, in multiples of {@link Limits#HEARTBEAT_INTERVAL}. */
    private static final int MAX_HEARTBEAT_FACTOR = 4;

    /**
     * Returns the heartbeat interval: {@link Limits#HEARTBEAT_INTERVAL}, plus the same again for every 500 nodes, so
     * that heartbeats do not overload the leader.
     */
    public static Duration heartbeatInterval(int nodes) {
        return Limits.HEARTBEAT_INTERVAL.multipliedBy(Math.min(MAX_HEARTBEAT_FACTOR, 1 + nodes / 500));
    }

    /**
     * The configured node-down timeout, extended in clusters that are large enough for a longer {@link #heartbeatInterval}
     * interval.
     */
    public static Duration nodeDownTimeout(Duration configured, int nodes) {
        var interval = heartbeatInterval(nodes);
        return interval.equals(Limits.HEARTBEAT_INTERVAL)
                ? configured
                : atLeast(configured, interval.multipliedBy(Limits.HEARTBEATS_PER_DOWN_TIMEOUT));
    }

    /** How far apart the timeouts of nodes that failed together can be. Zero in a small cluster, which does not wait for all. */
    public static Duration jointFailureWindow(int nodes) {
        return nodes < LARGE_CLUSTER ? Duration.ZERO : heartbeatInterval(nodes).multipliedBy(2);
    }

    /** How long an update that no task waits for may be held back. Zero in a small cluster. */
    public static Duration maxUpdateDeferral(int nodes) {
        return nodes < LARGE_CLUSTER ? Duration.ZERO : heartbeatInterval(nodes);
    }

    /** {@link #FIND_LEADER_TIMEOUT}, extended above 500 nodes: probing thousands of nodes takes a busy leader longer. */
    public static Duration findLeaderTimeout(int nodes) {
        return atLeast(FIND_LEADER_TIMEOUT, Duration.ofMillis(10L * nodes));
    }

    /** {@link #RECONNECT_TIMEOUT}, extended above 250 nodes: each node needs a TLS handshake and its complete desired state. */
    public static Duration reconnectTimeout(int nodes) {
        return atLeast(RECONNECT_TIMEOUT, Duration.ofMillis(60L * nodes));
    }

    /** How long a new leader keeps waiting for more nodes after each node that connects. Zero in a small cluster. */
    public static Duration nextConnectionTimeout(int nodes) {
        return nodes < LARGE_CLUSTER ? Duration.ZERO : RECONNECT_TIMEOUT;
    }

    /** The most that {@link #reconnectTimeout} grows to while nodes keep connecting. */
    public static Duration maxReconnectTimeout(int nodes) {
        return reconnectTimeout(nodes).multipliedBy(4);
    }

    private static Duration atLeast(Duration minimum, Duration value) {
        return value.compareTo(minimum) > 0 ? value : minimum;
    }
}
