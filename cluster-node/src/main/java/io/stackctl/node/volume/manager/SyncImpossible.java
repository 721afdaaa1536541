package io.stackctl.node.volume.manager;

import io.grpc.Status;
import io.grpc.StatusException;

/** A node cannot take part in a sync, for example without rsync or without room for a mirror. An archive may still work. */
final class SyncImpossible extends StatusException {
    private static final long serialVersionUID = 1;

    private final boolean targetFull;

    SyncImpossible(String reason, boolean targetFull) {
        super(Status.FAILED_PRECONDITION.withDescription(reason));
        this.targetFull = targetFull;
    }

    /** Whether the target lacks the room for the data, so that an archive is unlikely to fit either. */
    boolean isTargetFull() {
        return targetFull;
    }
}
