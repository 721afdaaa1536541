package io.stackctl.node.image.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.node.store.blob.BlobRefusal;
import io.stackctl.wire.ImageConfig;
import java.io.IOException;
import java.util.List;

/** Creates the gRPC errors of the image services. */
final class BlobErrors {
    private BlobErrors() {}

    static StatusException of(String manager, IOException failure) {
        var status = Status.FAILED_PRECONDITION;
        if (failure instanceof BlobRefusal refusal) {
            status = switch (refusal.kind()) {
                case NO_ROOM -> Status.RESOURCE_EXHAUSTED;
                case BUSY, DAMAGED -> Status.ABORTED;
            };
        }
        return status.withDescription(text(manager, failure)).asException();
    }

    static String text(String manager, IOException failure) {
        return "manager " + manager + ": "
                + (failure instanceof BlobRefusal ? failure.getMessage() : "cannot access its images: " + failure);
    }

    static StatusException invalid(String reason) {
        return Status.INVALID_ARGUMENT.withDescription(reason).asException();
    }

    static void requireDigests(List<String> digests) throws StatusException {
        if (digests.size() > ImageLimits.MAX_BLOBS) {
            throw invalid("an image may have at most " + ImageLimits.MAX_BLOBS + " layers on all its platforms");
        }
        if (!digests.stream().allMatch(ImageConfig::isDigest)) {
            throw invalid("a digest must have 64 lowercase hexadecimal digits");
        }
    }
}
