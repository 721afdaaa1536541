package io.stackctl.node.image.manager;

import io.grpc.Channel;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.Quorum;
import io.stackctl.volume.VolumeReasons;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The managers that store images, which are the Raft voters. */
record Managers(Peers peers, Supplier<ClusterState> state) {
    NodeId self() {
        return peers.self().node();
    }

    String name(NodeId manager) {
        return VolumeReasons.name(state.get(), manager);
    }

    String ownName() {
        return name(self());
    }

    int count() {
        return Math.max(1, nodes(Quorum::voters).size());
    }

    int majority() {
        return count() / 2 + 1;
    }

    /** The other managers that have recently responded to this leader. */
    List<NodeId> reachableOthers() {
        return others(nodes(Quorum::responsiveVoters).stream());
    }

    /** The other managers, with the leader first, because uploads arrive there. */
    List<NodeId> copySources() {
        return others(Stream.concat(peers.leader().stream(), nodes(Quorum::voters).stream()));
    }

    Optional<? extends Channel> channel(NodeId manager) {
        return peers.channels().channelTo(manager);
    }

    private List<NodeId> others(Stream<NodeId> managers) {
        return managers.filter(manager -> !manager.equals(self())).distinct().toList();
    }

    private List<NodeId> nodes(Function<Quorum, List<Peer>> select) {
        return peers.quorum().get().map(select).orElse(List.of()).stream()
                .map(Peer::node)
                .distinct()
                .toList();
    }
}
