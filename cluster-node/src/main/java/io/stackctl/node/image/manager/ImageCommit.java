package io.stackctl.node.image.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.StoredImage;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.image.manager.BlobInventoryClient.Inventory;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.spec.StoredReference;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.ImageConfig;
import io.stackctl.wire.proto.CommitImageReply;
import io.stackctl.wire.proto.CommitImageRequest;
import io.stackctl.wire.proto.ImageDigestsMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Records an uploaded image in the cluster state once the leader and a majority of all managers have its blobs on disk.
 */
record ImageCommit(BlobStore store, BlobInventoryClient inventoryClient, ControlLoop loop) {
    CommitImageReply attempt(CommitImageRequest request) throws StatusException, DecodeException, InterruptedException {
        if (request.getName().length() > ImageLimits.MAX_NAME_LENGTH
                || request.getStack().length() > ImageLimits.MAX_NAME_LENGTH) {
            throw BlobErrors.invalid(
                    "the name of the image or stack exceeds " + ImageLimits.MAX_NAME_LENGTH + " characters");
        }
        if (request.getVariantsCount() > ImageConfig.MAX_PLATFORMS) {
            throw BlobErrors.invalid("an image may have at most " + ImageConfig.MAX_PLATFORMS + " platforms");
        }
        var digests = request.getVariantsList().stream()
                .flatMap(variant -> Stream.concat(Stream.of(variant.getConfig()), variant.getLayersList().stream()))
                .distinct()
                .toList();
        BlobErrors.requireDigests(digests);
        var inventories = inventoryClient.query(digests, BlobInventoryClient.Purpose.REPLICATE);
        var missing = BlobInventoryClient.missing(inventories, digests);
        if (!missing.isEmpty()) {
            return CommitImageReply.newBuilder().addAllMissing(missing).build();
        }
        int majority = inventoryClient.managers().majority();
        var refusals = inventories.stream()
                .map(Inventory::refusal)
                .filter(refusal -> !refusal.isEmpty())
                .toList();
        var localInventory = inventories.getFirst();
        if (localInventory.has(digests)
                && inventories.stream()
                                .filter(inventory -> inventory.has(digests))
                                .count()
                        >= majority) {
            return CommitImageReply.newBuilder()
                    .setReference(record(request, localInventory))
                    .addAllWarnings(refusals)
                    .build();
        }
        if (!localInventory.refusal().isEmpty()
                || (!refusals.isEmpty() && inventories.size() - refusals.size() < majority)) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("the leader and a majority of managers must store the image, but "
                            + String.join("; ", refusals))
                    .asException();
        }
        return progress(inventories, majority);
    }

    private static CommitImageReply progress(List<Inventory> inventories, int majority) {
        var bytes = inventories.stream()
                .map(Inventory::bytes)
                .sorted(Comparator.reverseOrder())
                .toList();
        long slowest = bytes.size() < majority ? 0 : bytes.get(majority - 1);
        return CommitImageReply.newBuilder()
                .setCopied(Math.min(slowest, inventories.getFirst().bytes()))
                .setTotal(bytes.getFirst())
                .build();
    }

    private String record(CommitImageRequest request, Inventory localInventory)
            throws StatusException, DecodeException, InterruptedException {
        var configs = new ArrayList<ImageConfig>();
        for (var variant : request.getVariantsList()) {
            configs.add(config(variant, localInventory));
        }
        var reference = StoredReference.of(request.getName(), ImageConfig.imageId(configs))
                .orElseThrow(() -> BlobErrors.invalid("invalid image name: " + request.getName()))
                .text();
        var variants = configs.stream()
                .sorted(Comparator.comparing(ImageConfig::digest))
                .map(config -> new StoredImage.Variant(
                        config.platform(),
                        blob(config.digest(), localInventory),
                        config.layers().stream()
                                .map(layer -> blob(layer, localInventory))
                                .toList()))
                .toList();
        var _ = Replies.await(loop.submit(new ImageRequests.Add(
                new RequestId(request.getRequestId()),
                request.getStack(),
                StoredReference.normalize(request.getName()),
                reference,
                variants,
                request.getTag())));
        return reference;
    }

    private ImageConfig config(ImageDigestsMessage variant, Inventory localInventory)
            throws StatusException, DecodeException, InterruptedException {
        if (blob(variant.getConfig(), localInventory).size() > ImageConfig.MAX_BYTES) {
            throw BlobErrors.invalid("the image's config exceeds " + (ImageConfig.MAX_BYTES >> 20) + " MiB");
        }
        var json = new ByteArrayOutputStream();
        try {
            store.read(variant.getConfig(), 0, (bytes, length) -> {
                json.write(bytes, 0, length);
                return true;
            });
        } catch (IOException failure) {
            throw BlobErrors.of(inventoryClient.managers().ownName(), failure);
        }
        var config = ImageConfig.parse(json.toByteArray());
        // Require the client to name the layers too. An image's ID is visible in listings, so knowing it must not give
        // one stack access to another stack's image.
        if (!config.layers().equals(variant.getLayersList())) {
            throw BlobErrors.invalid("the layers do not match the image's config");
        }
        return config;
    }

    private static StoredImage.Blob blob(String digest, Inventory localInventory) {
        return new StoredImage.Blob(
                digest, Objects.requireNonNull(localInventory.sizes().get(digest)));
    }
}
