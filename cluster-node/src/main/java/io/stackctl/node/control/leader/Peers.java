package io.stackctl.node.control.leader;

import io.grpc.BindableService;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.Quorum;
import io.stackctl.node.store.transport.PeerChannels;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A manager's connections to the other managers.
 *
 * @param self this manager's voter identity
 * @param quorum empty until the store is open
 * @param raft the Raft service that the other managers call; empty for a store that is not replicated
 */
public record Peers(
        Peer self, Supplier<Optional<Quorum>> quorum, PeerChannels channels, Optional<BindableService> raft) {
    /** Returns the peers of a manager whose store is not replicated. */
    public static Peers none(NodeId self) {
        return new Peers(new Peer(self, 1), Optional::empty, PeerChannels.NONE, Optional.empty());
    }

    /** Returns the leader according to this manager's Raft node. */
    public Optional<NodeId> leader() {
        return quorum.get().flatMap(Quorum::leader).map(Peer::node);
    }

    /**
     * Confirms with a quorum that no other manager was elected before this call. Always true for a store that is not
     * replicated.
     */
    public boolean confirmLeadership() throws InterruptedException {
        var group = quorum.get();
        return group.isPresent() ? group.get().confirmLeadership(LeaderLimits.READ_INDEX_TIMEOUT) : raft.isEmpty();
    }

    /**
     * Returns the node's incarnation as a Raft voter (a number that grows each time the node rejoins the group), or
     * empty if the committed configuration excludes the node.
     */
    public Optional<Integer> voterIncarnation(NodeId node) {
        return quorum.get()
                .flatMap(group -> group.possibleVoters().stream()
                        .filter(voter -> voter.node().equals(node))
                        .findFirst())
                .map(Peer::incarnation);
    }
}
