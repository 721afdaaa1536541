package io.stackctl.cli.client;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.call.RetryWindow;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.BlobChunks;
import io.stackctl.wire.proto.BlobMessage;
import io.stackctl.wire.proto.CommitImageReply;
import io.stackctl.wire.proto.CommitImageRequest;
import io.stackctl.wire.proto.FindBlobsRequest;
import io.stackctl.wire.proto.ImageDigestsMessage;
import io.stackctl.wire.proto.ImagesGrpc;
import io.stackctl.wire.proto.UploadBlobPart;
import io.stackctl.wire.proto.UploadBlobStart;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Uploads one image. After an interruption, it asks which blobs the cluster still lacks and resumes. It keeps retrying
 * as long as the upload makes progress.
 */
final class ImageUpload {
    /**
     * How long an upload may stall. The timeout is long because, to resume an upload, the manager first reads the part
     * of the blob that it already has.
     */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration REPLICATION_STALL_TIMEOUT = Duration.ofMinutes(2);

    /**
     * The weight of a missing blob when measuring progress. It exceeds any blob's size, so that finishing a blob always
     * counts as progress.
     */
    private static final long BLOB_WEIGHT = 1L << 48;

    private final Channel channel;
    private final ImageClient.Upload image;
    private final ImageClient.Source source;
    private final CommitImageRequest commit;
    private final Set<String> sent = new HashSet<>();
    private long bytes;
    private long minRemaining = Long.MAX_VALUE;
    private Optional<RetryWindow> retryWindow = Optional.empty();

    ImageUpload(Channel channel, ImageClient.Upload image, ImageClient.Source source) {
        this.channel = channel;
        this.image = image;
        this.source = source;
        var request = CommitImageRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setStack(image.stack())
                .setName(image.name())
                .setTag(image.tag());
        image.configs()
                .forEach(config -> request.addVariants(ImageDigestsMessage.newBuilder()
                        .setConfig(config.digest())
                        .addAllLayers(config.layers())));
        this.commit = request.build();
    }

    ImageClient.UploadResult run() throws ClusterException, IOException, InterruptedException {
        while (true) {
            try {
                sendMissing();
                var reply = commit();
                image.configs().forEach(config -> sent.remove(config.digest()));
                return new ImageClient.UploadResult(reply.getReference(), sent.size(), bytes, reply.getWarningsList());
            } catch (ClusterException failure) {
                if (failure.reason() != Reason.TRY_AGAIN) {
                    throw failure;
                }
                var retries = retryWindow.orElseGet(() -> new RetryWindow(Limits.RETRY_TIMEOUT));
                retryWindow = Optional.of(retries);
                if (!retries.sleepBeforeRetry()) {
                    throw new ClusterException(
                            failure.reason(),
                            "cannot upload image " + image.name() + ": " + failure.getMessage()
                                    + "\nNo service was changed. Run the command again to resume the upload.");
                }
            }
        }
    }

    private void sendMissing() throws ClusterException, IOException, InterruptedException {
        var request = FindBlobsRequest.newBuilder()
                .setStack(image.stack())
                .addAllDigests(image.configs().stream()
                        .flatMap(config -> Stream.concat(config.layers().stream(), Stream.of(config.digest())))
                        .distinct()
                        .toList())
                .build();
        List<BlobMessage> missing =
                Calls.once(() -> ImageClient.stub(channel).findBlobs(request)).getMissingList();
        long remaining =
                missing.stream().mapToLong(blob -> BLOB_WEIGHT - blob.getSize()).sum();
        if (remaining < minRemaining) {
            minRemaining = remaining;
            retryWindow = Optional.empty();
        }
        if (!missing.isEmpty()) {
            source.prepare(missing.stream().map(BlobMessage::getDigest).toList());
        }
        for (var blob : missing) {
            // The manager may store the blob although the call fails, and then does not list it again.
            sent.add(blob.getDigest());
            send(blob.getDigest(), blob.getSize());
        }
    }

    private void send(String digest, long offset) throws ClusterException, IOException, InterruptedException {
        var start = UploadBlobStart.newBuilder()
                .setStack(image.stack())
                .setDigest(digest)
                .setOffset(offset)
                .setLeastSize(source.minSize(digest));
        var call = ImagesGrpc.newBlockingV2Stub(channel).uploadBlob();
        long timeoutNanos = STALL_TIMEOUT.toNanos();
        try (var content = source.open(digest)) {
            boolean open =
                    call.write(UploadBlobPart.newBuilder().setStart(start).build(), timeoutNanos, TimeUnit.NANOSECONDS);
            var buffer = new byte[BlobChunks.MAX_CHUNK_BYTES];
            // Skip the bytes that the manager already has. If it has more than the blob's size, nothing is sent, which
            // makes it verify and discard its partial copy.
            for (long toSkip = offset, length = 1; open && toSkip > 0 && length > 0; toSkip -= length) {
                length = content.readNBytes(buffer, 0, (int) Math.min(toSkip, buffer.length));
            }
            var chunks = new BlobChunks(image.compress());
            for (int length = content.readNBytes(buffer, 0, buffer.length);
                    open && length > 0;
                    length = content.readNBytes(buffer, 0, buffer.length)) {
                var chunk = chunks.next(buffer, length);
                open = call.write(
                        UploadBlobPart.newBuilder().setChunk(chunk).build(), timeoutNanos, TimeUnit.NANOSECONDS);
                bytes += chunk.getData().size();
            }
            if (open) {
                call.halfClose();
            }
            while (call.read(timeoutNanos, TimeUnit.NANOSECONDS) != null) {
                // Read past the reply to receive the final gRPC status.
            }
        } catch (StatusException failure) {
            throw Calls.toClusterException(failure);
        } catch (TimeoutException _) {
            throw new ClusterException(Reason.TRY_AGAIN, "the manager stopped accepting data");
        } finally {
            call.cancel("the upload has ended", null);
        }
    }

    private CommitImageReply commit() throws ClusterException, InterruptedException {
        var retries = new RetryWindow(REPLICATION_STALL_TIMEOUT);
        long copied = 0;
        while (true) {
            var reply = Calls.once(() -> ImageClient.stub(channel).commitImage(commit));
            if (!reply.getReference().isEmpty()) {
                return reply;
            }
            if (reply.getMissingCount() > 0) {
                throw new ClusterException(Reason.TRY_AGAIN, "the manager that had received its layers is unreachable");
            }
            source.onReplicationProgress(reply.getCopied(), reply.getTotal());
            if (reply.getCopied() > copied) {
                copied = reply.getCopied();
                retries = new RetryWindow(REPLICATION_STALL_TIMEOUT);
            }
            if (!retries.sleepBeforeRetry()) {
                throw new ClusterException(
                        Reason.TIMEOUT,
                        "image " + image.name() + " did not reach a majority of managers; check them with"
                                + " stackctl node ls, and run the command again to resume the upload");
            }
        }
    }
}
