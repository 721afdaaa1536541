package io.stackctl.node.control.leader;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.node.store.LogFormat;
import io.stackctl.node.store.Peer;
import io.stackctl.standby.NodeShutdown;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The next change that brings the Raft voters in line with the managers in the cluster state. Raft changes one voter at
 * a time, so each step is computed from the result of the previous step.
 */
sealed interface VoterPlan {
    record Add(Peer voter) implements VoterPlan {}

    record Remove(Peer voter) implements VoterPlan {}

    /** The leader itself must be removed, so it transfers leadership to a manager that can remove it. */
    record TransferLeadership() implements VoterPlan {}

    /**
     * Plans the next step. Removals come first: a voter whose disk is lost never votes again, but still counts toward
     * the quorum size.
     *
     * @param voters the current voters
     * @param self the leader
     * @param failed new voters that recently failed to catch up; they are tried after the others
     * @return empty if the voters are correct, or if the state has no managers yet
     */
    static Optional<VoterPlan> next(ClusterState state, List<Peer> voters, Peer self, Set<Peer> failed) {
        var desired = new TreeSet<>(Comparator.comparing(Peer::toString));
        state.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER)
                .forEach(node -> desired.add(new Peer(node.id(), node.incarnation())));
        if (desired.isEmpty()) {
            return Optional.empty();
        }
        var obsolete = voters.stream()
                .filter(voter -> !desired.contains(voter) && !voter.equals(self))
                .findFirst();
        if (obsolete.isPresent()) {
            return Optional.of(new Remove(obsolete.get()));
        }
        // A node that is still a voter under an old incarnation (an earlier membership) is added with its new
        // incarnation only after the old one has been removed.
        var missing = desired.stream()
                .filter(peer -> voters.stream().noneMatch(voter -> voter.node().equals(peer.node())))
                .filter(peer -> readsTheLog(state, peer))
                .toList();
        var next = missing.stream().filter(peer -> !failed.contains(peer)).findFirst();
        if (next.isPresent()) {
            return Optional.of(new Add(next.get()));
        }
        if (!desired.contains(self) && voters.size() > 1) {
            return Optional.of(new TransferLeadership());
        }
        return missing.stream().findFirst().map(Add::new);
    }

    /**
     * Returns the manager that should take over from a leader with a full disk, before a failed write ends its term.
     *
     * @param responsive the voters that recently responded to the leader
     */
    static Optional<Peer> successor(ClusterState state, List<Peer> responsive, Peer self) {
        if (state.nodes()
                .get(self.node())
                .filter(node -> node.has(NodeCondition.Kind.DISK_FULL))
                .isEmpty()) {
            return Optional.empty();
        }
        return responsive.stream().filter(voter -> canLead(state, voter)).findFirst();
    }

    /** Returns the manager that should take over from a leader whose host is shutting down. */
    static Optional<Peer> successorAtShutdown(ClusterState state, List<Peer> responsive, Peer self) {
        // A leader change would abort the handover of another host.
        if (state.nodes().values().anyMatch(NodeShutdown::isInProgress)) {
            return Optional.empty();
        }
        return responsive.stream()
                .filter(voter -> !voter.equals(self) && canLead(state, voter))
                .findFirst();
    }

    private static boolean canLead(ClusterState state, Peer voter) {
        return state.nodes()
                .get(voter.node())
                .filter(node -> node.role() == Node.Role.MANAGER && !node.has(NodeCondition.Kind.DISK_FULL))
                .isPresent();
    }

    /** A voter that stops at the log's entries could cost the quorum. A node that has just joined reports its format with its first session. */
    private static boolean readsTheLog(ClusterState state, Peer peer) {
        return state.nodes()
                .get(peer.node())
                .filter(node -> node.description().maxLogFormat() >= LogFormat.written(state.settings()))
                .isPresent();
    }
}
