package io.stackctl.node.image.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;

/** Keeps a manager from being demoted while it has the only copy of a blob, because a worker deletes its blobs. */
record SoleCopies(BlobSurvey survey) {
    void requireNone(NodeId demoted) throws StatusException, InterruptedException {

        if (survey.managers().count() == 1) {
            // The last manager cannot be demoted anyway, and that error is more helpful.
            return;
        }
        for (var batch : BlobSurvey.batches(survey.managers().state().get())) {
            var inventories = survey.query(batch, BlobSurvey.Purpose.LIST);
            var others = inventories.stream()
                    .filter(inventory -> !inventory.manager().equals(demoted))
                    .toList();
            if (!BlobSurvey.missing(others, batch).equals(BlobSurvey.missing(inventories, batch))) {
                throw Status.FAILED_PRECONDITION
                        .withDescription("manager " + survey.managers().name(demoted) + " has the only copy of an"
                                + " image; wait until stackctl image ls shows more copies, or use --force")
                        .asException();
            }
        }
    }
}
