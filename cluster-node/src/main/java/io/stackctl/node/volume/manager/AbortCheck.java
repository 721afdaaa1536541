package io.stackctl.node.volume.manager;

import io.grpc.StatusException;

/** A check that a volume operation polls whenever it waits. Throws if the operation must not continue. */
public interface AbortCheck {
    void check() throws StatusException, InterruptedException;
}
