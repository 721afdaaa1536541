package io.stackctl.node.image.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;

/** Keeps a manager from being demoted while it has the only copy of a blob, because a worker deletes its blobs. */
record LastCopyGuard(BlobInventoryClient inventoryClient) {
    void requireCopiesElsewhere(NodeId demoted) throws StatusException, InterruptedException {

        if (inventoryClient.managers().count() == 1) {
            // The last manager cannot be demoted anyway, and that error is more helpful.
            return;
        }
        for (var batch :
                BlobInventoryClient.batches(inventoryClient.managers().state().get())) {
            var inventories = inventoryClient.query(batch, BlobInventoryClient.Purpose.LIST);
            var others = inventories.stream()
                    .filter(inventory -> !inventory.manager().equals(demoted))
                    .toList();
            if (!BlobInventoryClient.missing(others, batch).equals(BlobInventoryClient.missing(inventories, batch))) {
                throw Status.FAILED_PRECONDITION
                        .withDescription(
                                "manager " + inventoryClient.managers().name(demoted) + " has the only copy of an"
                                        + " image; wait until stackctl image ls shows more copies, or use --force")
                        .asException();
            }
        }
    }
}
