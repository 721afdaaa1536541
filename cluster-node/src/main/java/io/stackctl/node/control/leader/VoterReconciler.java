package io.stackctl.node.control.leader;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.Quorum;
import io.stackctl.node.store.StoreLimits;
import io.stackctl.wire.retry.Deadline;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the Raft voters in sync with the managers in the cluster state while this manager is the leader. It compares
 * the two continuously, so a leader change during a step is harmless: the next leader sees the same difference.
 */
public final class VoterReconciler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VoterReconciler.class);

    /** Waits a limited time for a state after a revision, and returns the latest state. */
    public interface States {
        ClusterState awaitAfter(Revision seen) throws InterruptedException;
    }

    private final Peer self;
    private final States states;
    private final BooleanSupplier isLeader;
    private final Supplier<Optional<Quorum>> quorum;
    private final Set<Peer> failedToCatchUp = new HashSet<>();
    private final Thread thread;
    private Deadline nextTransferAt = Deadline.expired();

    public VoterReconciler(Peer self, States states, BooleanSupplier isLeader, Supplier<Optional<Quorum>> quorum) {
        this.self = self;
        this.states = states;
        this.isLeader = isLeader;
        this.quorum = quorum;
        this.thread = Thread.ofVirtual().name("voters").unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    private void run() {
        try {
            var seen = Revision.ZERO;
            while (true) {
                var state = states.awaitAfter(seen);
                seen = state.revision();
                while (isLeader.getAsBoolean() && step(state)) {
                    state = states.awaitAfter(Revision.ZERO);
                }
            }
        } catch (InterruptedException _) {
            // The manager is stopping.
        }
    }

    /** Makes one change to the voters. Returns false if there is nothing to do, or nothing can be done now. */
    private boolean step(ClusterState state) throws InterruptedException {
        var group = quorum.get();
        if (group.isEmpty()) {
            return false;
        }
        var plan = VoterPlan.next(state, group.get().voters(), self, failedToCatchUp);
        if (plan.isEmpty()) {
            failedToCatchUp.clear();
            transferLeadership(state, group.get());
            return false;
        }
        return switch (plan.get()) {
            case VoterPlan.Add(var voter) -> addVoter(voter, group.get());
            case VoterPlan.Remove(var voter) ->
                logResult(
                        "remove " + voter + " from the managers",
                        group.get().remove(voter, LeaderLimits.VOTER_CHANGE_TIMEOUT));
            case VoterPlan.TransferLeadership() -> {
                LOG.info("this node is no longer a manager; transferring leadership");
                group.get().transferLeadership(StoreLimits.LEADERSHIP_TRANSFER_TIMEOUT);
                yield false;
            }
        };
    }

    /**
     * Transfers leadership if this manager's disk is full. Attempts are rate-limited, because no write is accepted
     * during a transfer.
     */
    private void transferLeadership(ClusterState state, Quorum group) throws InterruptedException {
        var successor = VoterPlan.successor(state, group.responsiveVoters(), self);
        if (successor.isPresent() && nextTransferAt.hasExpired()) {
            nextTransferAt = Deadline.after(LeaderLimits.LEADERSHIP_TRANSFER_INTERVAL);
            LOG.warn("this node's disk is full; transferring leadership to {}", successor.get());
            group.transferLeadership(successor.get(), StoreLimits.LEADERSHIP_TRANSFER_TIMEOUT);
        }
    }

    /** Lets another manager lead, if this one does. */
    public void stepDownForShutdown(ClusterState state) throws InterruptedException {
        Optional<Quorum> group = quorum.get().filter(_ -> isLeader.getAsBoolean());
        Optional<Peer> successor =
                group.flatMap(found -> VoterPlan.successorAtShutdown(state, found.responsiveVoters(), self));
        if (successor.isPresent()) {
            LOG.info("this host is shutting down; transferring leadership to {}", successor.get());
            group.get().transferLeadership(successor.get(), StoreLimits.LEADERSHIP_TRANSFER_TIMEOUT);
        }
    }

    private boolean addVoter(Peer voter, Quorum group) throws InterruptedException {
        boolean failedBefore = failedToCatchUp.contains(voter);
        boolean succeeded =
                logResult("make " + voter + " a manager", group.add(voter, LeaderLimits.VOTER_CHANGE_TIMEOUT));
        if (!succeeded) {
            failedToCatchUp.add(voter);
        }
        // After a repeated failure, wait for the next poll. After a first failure, continue with the other voters.
        return succeeded || !failedBefore;
    }

    private static boolean logResult(String action, Quorum.ChangeResult result) {
        switch (result) {
            case Quorum.ChangeResult.Done() -> LOG.info("voter change completed: {}", action);
            case Quorum.ChangeResult.NotLeader() -> LOG.info("cannot {}: another manager is the leader", action);
            case Quorum.ChangeResult.Failed(var reason) -> LOG.warn("cannot {} yet: {}", action, reason);
        }
        return result instanceof Quorum.ChangeResult.Done;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
