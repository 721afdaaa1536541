package io.stackctl.node.volume.manager;

import io.grpc.Status;
import io.grpc.StatusException;

/** A node lacks an image that a service needs to start there. */
final class ImageMissing extends StatusException {
    private static final long serialVersionUID = 1;

    ImageMissing(String reason) {
        super(Status.FAILED_PRECONDITION.withDescription(reason));
    }
}
