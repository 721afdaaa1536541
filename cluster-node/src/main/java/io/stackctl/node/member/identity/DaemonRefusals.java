package io.stackctl.node.member.identity;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.node.control.request.InitializeCluster;

/** The errors for commands that the node's membership or role does not allow. */
public final class DaemonRefusals {
    private DaemonRefusals() {}

    public static StatusException of(String message) {
        return Status.FAILED_PRECONDITION.withDescription(message).asException();
    }

    public static StatusException notMember() {
        return of("This node is not part of a swarm");
    }

    public static StatusException alreadyMember() {
        return of(InitializeCluster.ALREADY_MEMBER);
    }

    public static StatusException noManagerToRecover() {
        return of("This node is not a swarm manager. Recover a cluster on a manager that still has its data. If "
                + "no such manager is left, restore a backup.");
    }
}
