package io.stackctl.node.control.leader;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Provides the ID and address of the leader, as known to this manager. */
public final class LeaderAddress {
    private final NodeId self;
    private final ControlLoop loop;
    private final Publisher publisher;
    private final Supplier<Optional<NodeId>> elected;
    private final Function<NodeId, Optional<String>> announcedAddress;

    /**
     * Creates the lookup.
     *
     * @param elected the leader according to this manager's Raft node
     * @param announcedAddress the address that another manager itself reported, which is newer than the cluster state if that
     *     manager has moved
     */
    public LeaderAddress(
            NodeId self,
            ControlLoop loop,
            Publisher publisher,
            Supplier<Optional<NodeId>> elected,
            Function<NodeId, Optional<String>> announcedAddress) {
        this.announcedAddress = announcedAddress;
        this.self = self;
        this.loop = loop;
        this.publisher = publisher;
        this.elected = elected;
    }

    public Optional<NodeId> node() {
        return loop.isLeader() ? Optional.of(self) : elected.get().filter(other -> !other.equals(self));
    }

    /** Returns the leader, or empty if there is none or this manager is the leader. */
    Optional<NodeId> remoteLeader() {
        return node().filter(leader -> !leader.equals(self));
    }

    /** Returns the leader's HOST:PORT, or empty if there is no leader or this manager is the leader. */
    public Optional<String> remoteAddress() {
        return remoteLeader()
                .flatMap(leader -> announcedAddress
                        .apply(leader)
                        .or(() -> publisher
                                .state()
                                .nodes()
                                .get(leader)
                                .map(node -> node.status().address())
                                .filter(address -> !address.isEmpty())));
    }
}
