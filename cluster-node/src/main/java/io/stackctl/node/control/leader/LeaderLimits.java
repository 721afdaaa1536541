package io.stackctl.node.control.leader;

import java.time.Duration;

/** Timeouts for waiting on other managers and on a leader. */
public final class LeaderLimits {
    private LeaderLimits() {}

    /** How long a new voter may take to catch up with the Raft log. */
    public static final Duration VOTER_CHANGE_TIMEOUT = Duration.ofSeconds(20);

    /** How long a call on a follower waits for a leader to be elected. */
    public static final Duration LEADER_TIMEOUT = Duration.ofSeconds(5);

    /** How long a quorum may take to confirm that a manager's state is current. */
    public static final Duration READ_INDEX_TIMEOUT = Duration.ofSeconds(1);

    /** How long a new manager may take to win its first election. */
    public static final Duration FIRST_ELECTION_TIMEOUT = Duration.ofSeconds(20);

    /** The minimum interval between attempts of a leader with a full disk to transfer leadership. */
    static final Duration LEADERSHIP_TRANSFER_INTERVAL = Duration.ofSeconds(30);
}
