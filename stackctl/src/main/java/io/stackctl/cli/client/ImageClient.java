package io.stackctl.cli.client;

import io.grpc.Channel;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cli.client.state.ImageState;
import io.stackctl.wire.ImageConfig;
import io.stackctl.wire.proto.BlobMessage;
import io.stackctl.wire.proto.FindBlobsRequest;
import io.stackctl.wire.proto.ImagesGrpc;
import io.stackctl.wire.proto.ListImagesRequest;
import io.stackctl.wire.proto.RemoveImageRequest;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The client for the images that the managers store. An empty stack name refers to the images that every stack may use.
 */
public final class ImageClient {
    private final Channel channel;

    /**
     * An image to upload.
     *
     * @param tag whether deploys resolve {@code name} to this image from now on
     * @param configs the image config of each platform
     * @param compress whether the connection is slow enough for compression to save time
     */
    public record Upload(String stack, String name, boolean tag, List<ImageConfig> configs, boolean compress) {}

    /** Provides the blobs that the cluster lacks, and receives the progress. */
    public interface Source {
        /** Called with the digests of the blobs that will be opened next. */
        void prepare(List<String> digests) throws IOException, InterruptedException;

        /** Returns a lower bound of the blob's size. */
        long minSize(String digest) throws IOException;

        /** Opens the uncompressed blob. */
        InputStream open(String digest) throws IOException;

        /** Reports how many bytes a majority of managers has. */
        void onReplicationProgress(long bytes, long total);
    }

    /** The result of an upload. {@code layers} and {@code bytes} count only what had to be sent. */
    public record UploadResult(String reference, int layers, long bytes, List<String> warnings) {}

    ImageClient(Channel channel) {
        this.channel = channel;
    }

    /** Uploads what the cluster lacks, and returns once a majority of managers has the image. */
    public UploadResult push(Upload upload, Source source) throws ClusterException, IOException, InterruptedException {
        return new ImageUpload(channel, upload, source).run();
    }

    /** Returns the blobs that no manager has now. */
    public List<String> missing(String stack, List<String> digests) throws ClusterException, InterruptedException {
        var request = FindBlobsRequest.newBuilder()
                .setStack(stack)
                .addAllDigests(digests.stream().distinct().toList())
                .build();
        return Calls.once(() -> stub(channel).findBlobs(request)).getMissingList().stream()
                .map(BlobMessage::getDigest)
                .toList();
    }

    /** Fails if the cluster cannot store images, or the caller may not upload any for the stack. */
    public void checkUploadAllowed(String stack) throws ClusterException, InterruptedException {
        var _ = Calls.withRetries(() -> stub(channel)
                .findBlobs(FindBlobsRequest.newBuilder().setStack(stack).build()));
    }

    public List<ImageState> list() throws ClusterException, InterruptedException {
        var reply = Calls.withRetries(() -> stub(channel).listImages(ListImagesRequest.getDefaultInstance()));
        return reply.getImagesList().stream()
                .map(image -> new ImageState(
                        image.getStack(),
                        image.getName(),
                        image.getReference(),
                        image.getTagged(),
                        image.getPlatformsList(),
                        image.getSize(),
                        Instant.ofEpochSecond(image.getPushedAt()),
                        image.getCopies(),
                        reply.getManagers(),
                        image.getServicesList()))
                .toList();
    }

    /** Removes a stored image. With {@code force}, an image that is in use is untagged instead. */
    public void remove(String stack, String image, boolean force) throws ClusterException, InterruptedException {
        var request = RemoveImageRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setStack(stack)
                .setImage(image)
                .setForce(force)
                .build();
        var _ = Calls.withRetries(() -> stub(channel).removeImage(request));
    }

    static ImagesGrpc.ImagesBlockingStub stub(Channel channel) {
        return ImagesGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
