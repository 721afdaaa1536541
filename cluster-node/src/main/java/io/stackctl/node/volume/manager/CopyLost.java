package io.stackctl.node.volume.manager;

import io.grpc.Status;
import io.grpc.StatusException;

/** A node reports that a synced copy is missing or damaged. */
final class CopyLost extends StatusException {
    private static final long serialVersionUID = 1;

    CopyLost(String reason) {
        super(Status.FAILED_PRECONDITION.withDescription(reason));
    }
}
