package io.stackctl.node.store;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The Raft voters and their leader. Only the leader can change the voters, one change at a time. */
public interface Quorum {
    /** Returns the leader, as far as this manager knows. */
    Optional<Peer> leader();

    /** Returns the voting managers, as far as this manager knows. */
    List<Peer> voters();

    /** Returns the voters, plus the managers that would be voters again if a pending membership change failed. */
    List<Peer> possibleVoters();

    /**
     * Whether this manager permanently removed the other voter when it recovered the cluster from a loss of quorum; see
     * {@link #forceSingleVoter}.
     */
    boolean wasRemovedByRecovery(Peer other);

    /**
     * Returns the voters that recently responded to this leader, including itself; empty if this manager is not the
     * leader.
     */
    List<Peer> responsiveVoters();

    /**
     * Adds a manager as a voter once it has caught up with the log. Retries on transient failures, such as another
     * change in progress or a manager that is still catching up.
     */
    ChangeResult add(Peer voter, Duration timeout) throws InterruptedException;

    /** Removes a voter. A leader that removes itself steps down. */
    ChangeResult remove(Peer voter, Duration timeout) throws InterruptedException;

    /**
     * Transfers leadership to another voter that has the whole log. Returns false if there is none, or none took over
     * in time.
     */
    boolean transferLeadership(Duration timeout) throws InterruptedException;

    /** Like {@link #transferLeadership(Duration)}, but to this voter if the implementation can choose. */
    default boolean transferLeadership(Peer successor, Duration timeout) throws InterruptedException {
        return transferLeadership(timeout);
    }

    /**
     * Makes this manager the only voter without consulting the others, for use when the quorum is permanently lost. It
     * soon becomes the leader, and its whole log is committed. If a majority of the old voters is in fact alive, they
     * continue without it.
     */
    ChangeResult forceSingleVoter();

    /**
     * Waits until this manager's state includes everything acknowledged anywhere before the call, so that a following
     * read is linearizable. Returns false if no quorum responded in time.
     */
    boolean awaitFresh(Duration timeout) throws InterruptedException;

    /**
     * Whether this manager is the leader, as confirmed by a quorum after the call began, so that no other leader was
     * elected before the call. Returns false if that is not confirmed in time.
     */
    boolean confirmLeadership(Duration timeout) throws InterruptedException;

    /** The outcome of a membership change. */
    sealed interface ChangeResult {
        record Done() implements ChangeResult {}

        /** The change must be sent to the leader. */
        record NotLeader() implements ChangeResult {}

        /** Nothing changed, or the outcome is unknown. {@code reason} is Raft's error message. */
        record Failed(String reason) implements ChangeResult {}
    }
}
