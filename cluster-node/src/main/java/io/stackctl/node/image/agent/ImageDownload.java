package io.stackctl.node.image.agent;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StoredImage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.text.Sha256;
import io.stackctl.wire.BlobChunks;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.ImageCodec;
import io.stackctl.wire.proto.BlobChunk;
import io.stackctl.wire.proto.ImageSourceGrpc;
import io.stackctl.wire.proto.NodeImageRequest;
import io.stackctl.wire.proto.ReadBlobRequest;
import io.stackctl.wire.proto.ReadImageBlobRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Reads one stored image from the managers, and continues at the same offset when the leader changes. */
final class ImageDownload {
    private final Supplier<? extends Channel> manager;
    private final NodeImageRequest image;
    private long lastProgress = System.nanoTime();

    ImageDownload(Supplier<? extends Channel> manager, NodeId node, String reference) {
        this.manager = manager;
        this.image = NodeImageRequest.newBuilder()
                .setNodeId(node.value())
                .setReference(reference)
                .build();
    }

    StoredImage.Variant describe() throws RuntimeFailure, InterruptedException {
        while (true) {
            try {
                return ImageCodec.fromMessage(ImageSourceGrpc.newBlockingV2Stub(manager.get())
                        .withDeadlineAfter(LoadLimits.RESPONSE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                        .describeImage(image));
            } catch (StatusException failure) {
                awaitRetry(failure.getStatus());
            }
        }
    }

    /** Writes a blob, and fails afterwards if it does not match its digest. */
    void copy(StoredImage.Blob blob, OutputStream target) throws IOException, RuntimeFailure, InterruptedException {
        var hash = Sha256.newDigest();
        long timeoutNanos = LoadLimits.RESPONSE_TIMEOUT.toNanos();
        long offset = 0;
        lastProgress = System.nanoTime();
        for (boolean ended = false; !ended; ) {
            var call = ImageSourceGrpc.newBlockingV2Stub(manager.get())
                    .readImageBlob(ReadImageBlobRequest.newBuilder()
                            .setImage(image)
                            .setBlob(ReadBlobRequest.newBuilder()
                                    .setDigest(blob.digest())
                                    .setOffset(offset))
                            .build());
            try {
                for (BlobChunk chunk = call.read(timeoutNanos, TimeUnit.NANOSECONDS);
                        chunk != null;
                        chunk = call.read(timeoutNanos, TimeUnit.NANOSECONDS)) {
                    var bytes = BlobChunks.bytes(chunk);
                    offset += bytes.length;
                    if (offset > blob.size()) {
                        throw damaged(blob);
                    }
                    hash.update(bytes);
                    target.write(bytes);
                    lastProgress = System.nanoTime();
                }
                ended = true;
            } catch (StatusException failure) {
                ended = offset == blob.size();
                if (!ended) {
                    awaitRetry(failure.getStatus());
                }
            } catch (TimeoutException _) {
                awaitRetry(Status.DEADLINE_EXCEEDED.withDescription("the manager stopped sending"));
            } catch (DecodeException _) {
                throw damaged(blob);
            } finally {
                call.cancel("the download has ended", null);
            }
        }
        if (offset != blob.size() || !HexFormat.of().formatHex(hash.digest()).equals(blob.digest())) {
            throw damaged(blob);
        }
    }

    private static RuntimeFailure damaged(StoredImage.Blob blob) {
        return new RuntimeFailure(Kind.BROKEN, "layer " + blob.digest() + " does not match its digest");
    }

    /** Waits before the next attempt, or throws if there should be none. */
    private void awaitRetry(Status status) throws RuntimeFailure, InterruptedException {
        var limit = switch (status.getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, ABORTED, UNIMPLEMENTED, INTERNAL, UNKNOWN ->
                LoadLimits.STALL_TIMEOUT;
            case RESOURCE_EXHAUSTED -> LoadLimits.BUSY_TIMEOUT;
            default -> Duration.ZERO;
        };
        if (System.nanoTime() - lastProgress >= limit.toNanos()) {
            var reason = status.getDescription();
            throw new RuntimeFailure(
                    Kind.BROKEN, reason == null ? status.getCode().name() : reason);
        }
        TimeUnit.NANOSECONDS.sleep(LoadLimits.RETRY_DELAY.toNanos());
    }
}
