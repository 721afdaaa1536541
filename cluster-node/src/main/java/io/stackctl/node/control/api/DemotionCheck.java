package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;

/**
 * Checks the conditions for demoting a manager that the cluster state does not show, such as whether other managers
 * have copies of its stored images. Throws to refuse the demotion.
 */
public interface DemotionCheck {
    void check(NodeId manager) throws StatusException, InterruptedException;
}
