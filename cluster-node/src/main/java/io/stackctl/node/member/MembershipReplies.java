package io.stackctl.node.member;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.node.control.api.BackupMessages;
import io.stackctl.node.control.request.UnlockKeys;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.store.UnlockKey;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.wire.proto.InitClusterReply;
import io.stackctl.wire.proto.JoinClusterReply;
import io.stackctl.wire.proto.RecoverClusterReply;
import io.stackctl.wire.proto.RestoreClusterReply;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the replies to init, join, restore and recover requests. */
public final class MembershipReplies {
    private MembershipReplies() {}

    /** {@code warning} reports clock skew. */
    public static JoinClusterReply newlyJoined(Membership membership, Optional<String> warning)
            throws InterruptedException {
        var reply = joined(membership, warning).toBuilder();
        membership.connectivityCheck().warning().ifPresent(reply::addWarnings);
        return reply.build();
    }

    public static JoinClusterReply joined(Membership membership, Optional<String> warning) {
        var reply = JoinClusterReply.newBuilder()
                .setNodeId(membership.identity().node().value())
                .setClusterId(membership.identity().cluster().value())
                .setManager(membership.isManager());
        warning.ifPresent(reply::addWarnings);
        return reply.build();
    }

    static InitClusterReply initialized(NodeIdentity identity, ClusterState state) {
        return InitClusterReply.newBuilder()
                .setNodeId(identity.node().value())
                .setClusterId(identity.cluster().value())
                .setWorkerToken(workerToken(state))
                .setAddress(identity.address().toString())
                .setUnlockKey(UnlockKeys.of(state).map(UnlockKey::text).orElse(""))
                .build();
    }

    static RestoreClusterReply restored(NodeIdentity identity, ClusterRestore.RestoreResult restored) {
        return RestoreClusterReply.newBuilder()
                .setNodeId(identity.node().value())
                .setLabel(BackupMessages.label(restored.label()))
                .addAllWarnings(restored.warnings())
                .addAllSources(restored.sources())
                .addAllMissingVolumes(restored.missingVolumes())
                .addAllDropped(names(
                        restored.cluster().removedNodes(), restored.cluster().state()))
                .setWorkerToken(workerToken(restored.cluster().state()))
                .setAddress(identity.address().toString())
                .setUnlockKey(UnlockKeys.of(restored.cluster().state())
                        .map(UnlockKey::text)
                        .orElse(""))
                .build();
    }

    static RecoverClusterReply recovered(NodeIdentity identity, List<Node> removedManagers, ClusterState state) {
        return RecoverClusterReply.newBuilder()
                .setNodeId(identity.node().value())
                .setClusterId(identity.cluster().value())
                .addAllDropped(names(removedManagers, state))
                .setWorkerToken(workerToken(state))
                .setAddress(address(identity, state))
                .build();
    }

    /** Prefers the node's configured address, because the address in the state may predate an address change. */
    private static String address(NodeIdentity identity, ClusterState state) {
        var recorded =
                state.nodes().get(identity.node()).map(node -> node.status().address());
        return identity.address().host().isEmpty()
                ? recorded.filter(address -> !address.isEmpty())
                        .orElse(identity.address().toString())
                : identity.address().toString();
    }

    /** Returns the hostnames, with the node ID and address added where a hostname is ambiguous. */
    static List<String> names(List<Node> removedManagers, ClusterState state) {
        var remaining = state.nodes().values().filter(node -> !removedManagers.contains(node));
        var hosts = Stream.concat(removedManagers.stream(), remaining)
                .map(node -> node.description().hostname())
                .toList();
        return removedManagers.stream()
                .map(node -> name(
                        node, Collections.frequency(hosts, node.description().hostname()) > 1))
                .toList();
    }

    private static String name(Node node, boolean ambiguous) {
        var host = node.description().hostname();
        return ambiguous ? host + " (" + node.id() + " at " + node.status().address() + ")" : host;
    }

    private static String workerToken(ClusterState state) {
        return JoinToken.of(state.trust().orElseThrow(), Node.Role.WORKER).text();
    }
}
