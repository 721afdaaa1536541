package io.stackctl.node.image.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StoredImage;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.control.session.CommandBroker;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.node.trust.Caller;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.schedule.ImageVariants;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.wire.ImageCodec;
import io.stackctl.wire.proto.BlobChunk;
import io.stackctl.wire.proto.ImageNamesMessage;
import io.stackctl.wire.proto.ImageSourceGrpc;
import io.stackctl.wire.proto.ImageVariantMessage;
import io.stackctl.wire.proto.NodeImageRequest;
import io.stackctl.wire.proto.ReadImageBlobRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Serves stored images to the agents whose tasks use them, or that were asked to prefetch them. */
final class SourceService extends ImageSourceGrpc.ImageSourceImplBase {
    private final BlobStore store;
    private final BlobInventoryClient inventoryClient;
    private final BlobFetcher fetcher;
    private final BlobSender sender;
    private final ImageStorage.FreshState freshState;
    private final CommandBroker commands;

    SourceService(
            BlobStore store,
            BlobInventoryClient inventoryClient,
            BlobFetcher fetcher,
            ImageStorage.FreshState freshState,
            CommandBroker commands) {
        this.store = store;
        this.inventoryClient = inventoryClient;
        this.fetcher = fetcher;
        this.sender = new BlobSender(store, inventoryClient.managers());
        this.freshState = freshState;
        this.commands = commands;
    }

    @Override
    public void describeImage(NodeImageRequest request, StreamObserver<ImageVariantMessage> observer) {
        Replies.respond(observer, () -> ImageCodec.toMessage(variant(Caller.current(), request)));
    }

    @Override
    public void readImageBlob(ReadImageBlobRequest request, StreamObserver<BlobChunk> observer) {
        var caller = Caller.current();
        var digest = request.getBlob().getDigest();
        sender.send(request.getBlob(), observer, () -> {
            if (variant(caller, request.getImage())
                    .blobs()
                    .noneMatch(blob -> blob.digest().equals(digest))) {
                throw BlobErrors.invalid("the image has no layer " + digest);
            }
            requireCopy(digest, request.getImage().getReference());
        });
    }

    @Override
    public void findUnusedImages(ImageNamesMessage request, StreamObserver<ImageNamesMessage> observer) {
        Replies.respond(observer, () -> {
            var used = ImageCatalog.users(freshState.await()).keySet().stream()
                    .map(StoredReference::inEngine)
                    .collect(Collectors.toSet());
            return ImageNamesMessage.newBuilder()
                    .addAllNames(request.getNamesList().stream()
                            .filter(name -> !used.contains(name))
                            .toList())
                    .build();
        });
    }

    @Override
    public void listUsedImages(ImageNamesMessage request, StreamObserver<ImageNamesMessage> observer) {
        Replies.respond(
                observer,
                () -> ImageNamesMessage.newBuilder()
                        .addAllNames(RetainedImages.find(freshState.await(), Set.copyOf(request.getNamesList())))
                        .build());
    }

    /**
     * Ensures that this manager has the blob, copying it from another manager if needed. A new leader may not have
     * every blob yet.
     */
    private void requireCopy(String digest, String reference)
            throws StatusException, IOException, InterruptedException {
        if (store.size(digest).isPresent()) {
            return;
        }
        var refusal = fetcher.fetchAll(List.of(digest), ImageLimits.FETCH_WAIT);
        if (store.size(digest).isPresent()) {
            return;
        }
        if (refusal.isPresent()) {
            throw Status.FAILED_PRECONDITION.withDescription(refusal.get()).asException();
        }
        var inventories = inventoryClient.query(List.of(digest), BlobInventoryClient.Purpose.LIST);
        if (!BlobInventoryClient.missing(inventories, List.of(digest)).isEmpty()) {
            if (inventories.size() >= inventoryClient.managers().count()) {
                throw Replies.notFound("no manager has its layers, which `cluster backup` omits; upload it again"
                        + " with " + ImageCatalog.uploadCommand(reference));
            }
            throw Status.UNAVAILABLE
                    .withDescription("none of the responding managers has its layers")
                    .asException();
        }
        throw Status.RESOURCE_EXHAUSTED
                .withDescription("the leader is still copying its layers from another manager")
                .asException();
    }

    private StoredImage.Variant variant(Caller caller, NodeImageRequest request)
            throws StatusException, InterruptedException {
        var id = new NodeId(request.getNodeId());
        Caller.requireNode(caller, id);
        var state = freshState.await();
        var node = state.nodes()
                .get(id)
                .filter(_ -> hasTaskUsing(state, id, request.getReference())
                        || commands.isPrefetching(id, request.getReference()))
                .orElseThrow(() -> Replies.notFound("no task on this node uses the image"));
        var image = ImageCatalog.any(state, request.getReference())
                .orElseThrow(() -> Replies.notFound("it is not stored in the cluster"));
        if (ArchiveConfigs.isArchiveImage(image.reference())) {
            return image.variants().getFirst();
        }
        var platform = node.description().platform();
        return ImageVariants.best(image, platform)
                .orElseThrow(() ->
                        Replies.notFound("it was not built for " + platform.os() + "/" + platform.architecture()));
    }

    private static boolean hasTaskUsing(ClusterState state, NodeId node, String reference) {
        var assignedNode = Optional.of(node);
        return state.tasks()
                .values()
                .filter(task -> task.node().equals(assignedNode))
                .flatMap(task -> state.specs().get(task.spec()).stream())
                .anyMatch(spec -> ImageCatalog.references(spec).contains(reference));
    }
}
