package io.stackctl.node.limits;

import java.time.Duration;

/** Poll intervals of the daemon, and the delays that batch frequent changes. */
public final class PollIntervals {
    private PollIntervals() {}

    /** How often the set of Raft voters is reconciled while the cluster state does not change. */
    public static final Duration VOTER_CHECK = Duration.ofSeconds(1);

    /**
     * How often a manager confirms in the background that its state is up to date with a quorum, so that it knows how
     * stale the state is.
     */
    public static final Duration FRESHNESS_CHECK = Duration.ofSeconds(5);

    /** Timeout of a client's long poll for a newer revision. */
    public static final Duration LONG_POLL = Duration.ofSeconds(15);

    /** Poll interval while waiting for a leader. */
    public static final Duration LEADER_WAIT = Duration.ofMillis(20);

    /** Poll interval while waiting for another manager to become the leader. */
    public static final Duration LEADER_CHANGE_WAIT = Duration.ofMillis(10);

    /** Delay before a state change is applied to the Raft voters, connections and locks. */
    public static final Duration STATE_CHANGE_DELAY = Duration.ofMillis(25);

    /** How long a node's session pauses after a revision with no changes for the node. */
    public static final Duration IDLE_SESSION_DELAY = Duration.ofMillis(10);

    /**
     * How long a round of updates lasts for each node that it updates.
     * Limits all sessions together to 2,000 updates per second.
     */
    public static final Duration UPDATE_DELAY_PER_NODE = Duration.ofNanos(500_000);

    /** Like {@link #UPDATE_DELAY_PER_NODE}, but for a node that needs no update, which is cheaper. */
    public static final Duration CHECK_DELAY_PER_NODE = Duration.ofNanos(200_000);

    /** How often a session that is queued to compute an update reports the delay to the control loop. */
    public static final Duration DELAY_REPORT_INTERVAL = Duration.ofSeconds(2);

    /**
     * The longest that updates to other nodes are delayed, so that the node that runs a new task is updated before the
     * nodes that will route traffic to it.
     */
    public static final Duration TASK_NODE_HEAD_START = Duration.ofMillis(100);

    /** How often to check whether the kernel has gained WireGuard support. */
    public static final Duration WIREGUARD = Duration.ofMinutes(1);

    /** How often to check that the kernel still has the tunnels to other nodes. */
    public static final Duration TUNNELS = Duration.ofSeconds(15);
}
