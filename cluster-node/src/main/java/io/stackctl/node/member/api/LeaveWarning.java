package io.stackctl.node.member.api;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.stackctl.node.limits.DisasterLimits;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.ListNodesReply;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.NodeRoleMessage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Builds the warning for a manager that is about to leave: Docker's message, plus how to leave safely. */
public final class LeaveWarning {
    private static final String BEGINNING =
            "You are attempting to leave the swarm on a node that is participating as a manager. ";
    private static final String LAST =
            "Removing the last manager erases all current state of the swarm. Use `--force` to"
                    + " ignore this message.";
    private static final String END =
            "The only way to restore a swarm that has lost consensus is to reinitialize it with"
                    + " `--force-new-cluster`. Use `--force` to suppress this message.";

    private LeaveWarning() {}

    /** {@code manager} opens a channel to a manager. */
    public static String of(Supplier<ManagedChannel> manager) {
        var home = manager.get();
        try {
            return of(home);
        } finally {
            home.shutdownNow();
        }
    }

    private static String of(Channel control) {
        try {
            return of(ControlGrpc.newBlockingStub(control)
                    .withDeadlineAfter(DisasterLimits.MANAGERS_LISTED.toMillis(), TimeUnit.MILLISECONDS)
                    .listNodes(ListNodesRequest.getDefaultInstance()));
        } catch (StatusRuntimeException noLeader) {
            return BEGINNING + END;
        }
    }

    public static String of(ListNodesReply nodes) {
        long all = nodes.getNodesList().stream()
                .filter(node -> node.getRole() == NodeRoleMessage.NODE_ROLE_MANAGER)
                .count();
        long left = all - nodes.getSilentCount() - 1;
        if (all <= 1) {
            return BEGINNING + LAST;
        }
        return left > all / 2
                ? BEGINNING + "To leave safely, demote it first: stackctl node demote " + nodes.getSelf() + ". " + END
                : BEGINNING + "Removing this node leaves " + left + " managers out of " + all
                        + ". Without a Raft quorum your swarm will be inaccessible. " + END;
    }
}
