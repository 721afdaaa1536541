package io.stackctl.node.control.session;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.store.LogFormat;
import io.stackctl.standby.NodeShutdown;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.proto.MembershipUpdate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Builds the messages of one session that tell a node its role in the cluster and the managers' addresses, whenever
 * they change.
 */
final class MembershipFeed {
    private final Function<NodeId, Optional<Integer>> voterIncarnation;
    private Optional<MembershipUpdate> sent = Optional.empty();

    /**
     * Creates the feed.
     *
     * @param voterIncarnation returns a node's incarnation as a Raft voter, or empty if it is not a voter
     */
    MembershipFeed(Function<NodeId, Optional<Integer>> voterIncarnation) {
        this.voterIncarnation = voterIncarnation;
    }

    /** Returns empty if nothing has changed since the last message. */
    Optional<MembershipUpdate> next(Node node, ClusterState state, List<String> managers, Duration heartbeat) {
        // A demoted manager stays a manager until it is removed from the voters, because the removal may need its vote
        // for a quorum.
        var incarnation = isKnownNonVoter(node) ? Optional.<Integer>empty() : voterIncarnation.apply(node.id());
        var update = MembershipUpdate.newBuilder()
                .setRole(NodeCodec.toMessage(incarnation.isPresent() ? Node.Role.MANAGER : node.role()))
                .setIncarnation(incarnation.orElse(node.incarnation()))
                .setAddress(node.status().address())
                .setHeartbeatMillis(heartbeat.toMillis())
                .setFormats(LogFormat.written(state.settings()))
                .setRotatesLogs(state.settings().rotatesLogs())
                .setCleansImages(state.settings().cleansImages())
                .addAllManagers(managers);
        state.trust().ifPresent(trust -> update.setRoot(trust.trustedRoots()).setIssuer(trust.issuingRoot()));
        if (NodeShutdown.isInProgress(node)) {
            update.setMayPowerOff(NodeShutdown.mayPowerOff(state, node, state.at()));
        }
        var membership = Optional.of(update.build());
        if (membership.equals(sent)) {
            return Optional.empty();
        }
        sent = membership;
        return membership;
    }

    /** Spares most sessions the lock of the Raft node: a worker in its first incarnation has never been promoted. */
    private boolean isKnownNonVoter(Node node) {
        return node.role() == Node.Role.WORKER
                && node.incarnation() == 1
                && sent.isPresent()
                && sent.get().getRole() == NodeCodec.toMessage(Node.Role.WORKER);
    }
}
