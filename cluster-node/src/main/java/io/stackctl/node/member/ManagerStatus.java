package io.stackctl.node.member;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.node.control.api.ClusterDescription;
import io.stackctl.wire.proto.DaemonStatusReply;
import java.util.concurrent.TimeUnit;

/** Adds cluster information to a manager's daemon status. */
final class ManagerStatus {
    private ManagerStatus() {}

    static void add(DaemonStatusReply.Builder reply, ClusterState state) {
        long managerCount = state.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER)
                .count();
        reply.setManagers((int) managerCount)
                .setNodes(state.nodes().size())
                .setRevision(state.revision().value())
                .setTaskHistory(state.settings().taskHistory());
        state.trust()
                .ifPresent(trust -> reply.setAutolock(trust.unlockKey().isPresent())
                        .setRotatingRoot(trust.rotation().isPresent()));
        reply.setClusterCreatedAt(
                TimeUnit.SECONDS.toNanos(ClusterDescription.createdAt(state).getEpochSecond()));
        try {
            reply.setCluster(ClusterDescription.of(state));
        } catch (StatusException uninitialized) {
            // The cluster is not initialized yet.
        }
    }
}
