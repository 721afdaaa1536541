package io.stackctl.node.image.manager;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.node.trust.Principal;
import io.stackctl.wire.proto.BlobMessage;
import io.stackctl.wire.proto.CommitImageReply;
import io.stackctl.wire.proto.CommitImageRequest;
import io.stackctl.wire.proto.FindBlobsReply;
import io.stackctl.wire.proto.FindBlobsRequest;
import io.stackctl.wire.proto.ImagesGrpc;
import io.stackctl.wire.proto.ListImagesReply;
import io.stackctl.wire.proto.ListImagesRequest;
import io.stackctl.wire.proto.RemoveImageReply;
import io.stackctl.wire.proto.RemoveImageRequest;
import io.stackctl.wire.proto.UploadBlobPart;
import io.stackctl.wire.proto.UploadBlobReply;
import java.io.IOException;

/** Serves the {@code image} commands. */
final class ImageService extends ImagesGrpc.ImagesImplBase {
    private final BlobStore store;
    private final BlobInventoryClient inventoryClient;
    private final ControlLoop loop;

    ImageService(BlobStore store, BlobInventoryClient inventoryClient, ControlLoop loop) {
        this.store = store;
        this.inventoryClient = inventoryClient;
        this.loop = loop;
    }

    private ClusterState state() {
        return inventoryClient.managers().state().get();
    }

    @Override
    public void findBlobs(FindBlobsRequest request, StreamObserver<FindBlobsReply> observer) {
        Replies.respond(observer, () -> {
            var digests = request.getDigestsList();
            BlobErrors.requireDigests(digests);
            var reply = FindBlobsReply.newBuilder();
            try {
                for (var digest : BlobInventoryClient.missing(
                        inventoryClient.query(digests, BlobInventoryClient.Purpose.HOLD), digests)) {
                    reply.addMissing(BlobMessage.newBuilder().setDigest(digest).setSize(store.partialSize(digest)));
                }
            } catch (IOException failure) {
                throw BlobErrors.of(inventoryClient.managers().ownName(), failure);
            }
            return reply.build();
        });
    }

    @Override
    public StreamObserver<UploadBlobPart> uploadBlob(StreamObserver<UploadBlobReply> observer) {
        return new BlobUpload(store, inventoryClient, (ServerCallStreamObserver<UploadBlobReply>) observer);
    }

    @Override
    public void commitImage(CommitImageRequest request, StreamObserver<CommitImageReply> observer) {
        Replies.respond(observer, () -> {
            return new ImageCommit(store, inventoryClient, loop).attempt(request);
        });
    }

    @Override
    public void listImages(ListImagesRequest request, StreamObserver<ListImagesReply> observer) {
        Replies.respond(observer, () -> ImageListing.of(Principal.current().visibleState(state()), inventoryClient));
    }

    @Override
    public void removeImage(RemoveImageRequest request, StreamObserver<RemoveImageReply> observer) {
        Replies.respond(observer, () -> {
            if (request.getImage().length() > 2 * ImageLimits.MAX_NAME_LENGTH) {
                throw BlobErrors.invalid("the image name is too long");
            }
            var _ = Replies.await(loop.submit(new ImageRequests.Remove(
                    new RequestId(request.getRequestId()),
                    request.getStack(),
                    request.getImage(),
                    request.getForce())));
            return RemoveImageReply.getDefaultInstance();
        });
    }
}
