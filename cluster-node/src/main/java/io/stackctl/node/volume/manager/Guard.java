package io.stackctl.node.volume.manager;

import io.grpc.StatusException;

/** Checked during every wait. Throws if the operation must not continue. */
public interface Guard {
    void check() throws StatusException, InterruptedException;
}
