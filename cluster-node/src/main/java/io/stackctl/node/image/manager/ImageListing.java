package io.stackctl.node.image.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.StoredImage;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.wire.proto.ListImagesReply;
import io.stackctl.wire.proto.ListedImage;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/** Builds the response to {@code image ls}. */
final class ImageListing {
    private ImageListing() {}

    static ListImagesReply of(ClusterState state, BlobInventoryClient inventoryClient)
            throws StatusException, InterruptedException {
        var copies = copies(state, inventoryClient);
        var users = ImageCatalog.users(state);
        var reply = ListImagesReply.newBuilder()
                .setManagers(inventoryClient.managers().count());
        for (var image : state.images()) {
            var blobs = image.blobs();
            reply.addImages(ListedImage.newBuilder()
                    .setStack(image.stack())
                    .setName(image.name())
                    .setReference(image.reference())
                    .setTagged(image.tagged())
                    .addAllPlatforms(image.platforms().stream()
                            .map(platform -> platform.os() + "/" + platform.architecture())
                            .sorted()
                            .toList())
                    .setSize(blobs.stream().mapToLong(StoredImage.Blob::size).sum())
                    .setPushedAt(image.pushedAt().getEpochSecond())
                    .setCopies(blobs.stream()
                            .mapToInt(blob -> copies.getOrDefault(blob.digest(), 0))
                            .min()
                            .orElse(0))
                    .addAllServices(users.getOrDefault(image.reference(), new TreeSet<>())));
        }
        return reply.build();
    }

    /** Returns how many managers have each blob. */
    private static Map<String, Integer> copies(ClusterState state, BlobInventoryClient inventoryClient)
            throws StatusException, InterruptedException {

        var copies = new HashMap<String, Integer>();
        for (var batch : BlobInventoryClient.batches(state)) {
            for (var inventory : inventoryClient.query(batch, BlobInventoryClient.Purpose.LIST)) {
                inventory.sizes().keySet().forEach(digest -> copies.merge(digest, 1, Integer::sum));
            }
        }
        return copies;
    }
}
