package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;

/** Refuses to demote a manager for a reason that is not in the cluster state. */
public interface DemotionCheck {
    void check(NodeId manager) throws StatusException, InterruptedException;
}
