package io.stackctl.node.member.identity;

import java.time.Duration;

/** Timeouts and intervals for cluster membership. */
public final class MemberLimits {
    private MemberLimits() {}

    /** How long a leaving node's containers may take to stop before they are killed. The CLI waits longer than this. */
    public static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(60);

    /** The interval between attempts to take Raft snapshots that replace the data encrypted with older keys. */
    public static final Duration KEY_CLEANUP_INTERVAL = Duration.ofSeconds(2);

    /** How long a manager waits to confirm that its state is up to date. */
    public static final Duration FRESH_STATE_TIMEOUT = Duration.ofSeconds(5);

    /** The interval between checks of node connections for expired certificates. */
    public static final Duration CONNECTION_CHECK_INTERVAL = Duration.ofSeconds(30);

    /** How long a joining node waits for overlay network connectivity to the other nodes. */
    public static final Duration CONNECTIVITY_TIMEOUT = Duration.ofSeconds(8);

    /** The interval between connectivity checks, because the other nodes learn about the new node one by one. */
    public static final Duration CONNECTIVITY_CHECK_INTERVAL = Duration.ofMillis(400);

    /** The timeout for one connectivity check, which involves several nodes. */
    public static final Duration CONNECTIVITY_CHECK_TIMEOUT = Duration.ofSeconds(20);

    /** How long a new node waits for the managers to tell it about the other nodes. */
    public static final Duration FIRST_STATE_TIMEOUT = Duration.ofSeconds(15);

    /** The delay before retrying a port that could not be opened. */
    public static final Duration PORT_RETRY_DELAY = Duration.ofSeconds(1);

    /**
     * How long a new cluster waits for its first node to be ready, so that a hung engine cannot block initialization.
     */
    public static final Duration FIRST_NODE_TIMEOUT = Duration.ofSeconds(5);

    /** How often a node whose writes have failed checks whether its disk has space again. */
    public static final Duration DISK_POLL_INTERVAL = Duration.ofSeconds(2);

    /** How long a failed Raft store may take to close before the daemon exits instead. */
    public static final Duration STORE_CLOSE_TIMEOUT = Duration.ofSeconds(45);
}
