package io.stackctl.node.volume.manager;

import io.grpc.Status;
import io.grpc.StatusException;

/** A node cannot take part in a sync, for example without rsync or without room for a mirror. An archive may still work. */
final class SyncImpossible extends StatusException {
    private static final long serialVersionUID = 1;

    SyncImpossible(String reason) {
        super(Status.FAILED_PRECONDITION.withDescription(reason));
    }
}
