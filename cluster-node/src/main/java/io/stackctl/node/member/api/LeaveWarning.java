package io.stackctl.node.member.api;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.stackctl.node.limits.DisasterRecoveryLimits;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.ListNodesReply;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.NodeRoleMessage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Builds the warning for a manager that is about to leave: Docker's message, plus how to leave safely. */
public final class LeaveWarning {
    private static final String PREFIX =
            "You are attempting to leave the swarm on a node that is participating as a manager. ";
    private static final String LAST_MANAGER =
            "Removing the last manager erases all current state of the swarm. Use `--force` to"
                    + " ignore this message.";
    private static final String SUFFIX =
            "The only way to restore a swarm that has lost consensus is to reinitialize it with"
                    + " `--force-new-cluster`. Use `--force` to suppress this message.";

    private LeaveWarning() {}

    /** {@code manager} opens a channel to a manager. */
    public static String of(Supplier<ManagedChannel> manager) {
        var channel = manager.get();
        try {
            return of(channel);
        } finally {
            channel.shutdownNow();
        }
    }

    private static String of(Channel control) {
        try {
            return of(ControlGrpc.newBlockingStub(control)
                    .withDeadlineAfter(DisasterRecoveryLimits.LIST_MANAGERS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .listNodes(ListNodesRequest.getDefaultInstance()));
        } catch (StatusRuntimeException noLeader) {
            return PREFIX + SUFFIX;
        }
    }

    public static String of(ListNodesReply nodes) {
        long managers = nodes.getNodesList().stream()
                .filter(node -> node.getRole() == NodeRoleMessage.NODE_ROLE_MANAGER)
                .count();
        long remaining = managers - nodes.getSilentCount() - 1;
        if (managers <= 1) {
            return PREFIX + LAST_MANAGER;
        }
        return remaining > managers / 2
                ? PREFIX + "To leave safely, demote it first: stackctl node demote " + nodes.getSelf() + ". " + SUFFIX
                : PREFIX + "Removing this node leaves " + remaining + " managers out of " + managers
                        + ". Without a Raft quorum your swarm will be inaccessible. " + SUFFIX;
    }
}
