package io.stackctl.node.control.leader;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.node.limits.DisasterRecoveryLimits;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.Quorum;
import io.stackctl.wire.retry.Deadline;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Recovers from a lost quorum by making this manager the only voter, after verifying that no quorum responds. */
public final class Recovery {
    private final Supplier<Optional<Quorum>> quorum;
    private final Supplier<ClusterState> state;

    public Recovery(Supplier<Optional<Quorum>> quorum, Supplier<ClusterState> state) {
        this.quorum = quorum;
        this.state = state;
    }

    /**
     * Makes this manager the only voter. Does nothing if an interrupted recovery already did so but had not yet removed
     * the other managers from the cluster state.
     *
     * @throws StatusException if a quorum responds, or this manager cannot become the only voter; nothing is changed in
     *     that case
     */
    public void becomeSoleVoter() throws StatusException, InterruptedException {
        var group = quorum.get()
                .orElseThrow(() -> Status.UNAVAILABLE
                        .withDescription("this manager's store is not open yet; try again")
                        .asException());
        var deadline = Deadline.after(DisasterRecoveryLimits.RECOVERY_QUORUM_TIMEOUT);
        while (!deadline.hasExpired()) {
            if (group.awaitFresh(DisasterRecoveryLimits.RECOVERY_CHECK_TIMEOUT)) {
                if (wasInterrupted(group)) {
                    return;
                }
                throw refused(nothingToRecoverMessage(group));
            }
            TimeUnit.NANOSECONDS.sleep(PollIntervals.LEADER_WAIT.toNanos());
        }
        switch (group.forceSingleVoter()) {
            case Quorum.ChangeResult.Done() -> {}
            case Quorum.ChangeResult.NotLeader() ->
                throw new IllegalStateException("recovery does not require a leader");
            case Quorum.ChangeResult.Failed(var reason) ->
                throw refused("this manager cannot become the only manager: " + reason);
        }
    }

    /**
     * Whether the Raft configuration has dropped managers that the cluster state still lists, because the daemon
     * stopped during a recovery.
     */
    private boolean wasInterrupted(Quorum group) {
        return state.get()
                .nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER)
                .anyMatch(node -> group.wasRemovedByRecovery(new Peer(node.id(), node.incarnation())));
    }

    private static String nothingToRecoverMessage(Quorum group) {
        return group.voters().size() == 1
                ? "this manager is already the only manager: there is nothing to recover"
                : "the swarm has a quorum, and "
                        + group.leader()
                                .map(Peer::node)
                                .map(node -> node + " is the leader")
                                .orElse("one of the managers is the leader")
                        + ": there is nothing to recover. To remove lost managers, use \"stackctl node demote\" and "
                        + "\"stackctl node rm\"";
    }

    private static StatusException refused(String message) {
        return Status.FAILED_PRECONDITION.withDescription(message).asException();
    }
}
