package io.stackctl.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.stackctl.cli.FakeCluster;
import io.stackctl.wire.ImageConfig;
import io.stackctl.wire.proto.BlobMessage;
import io.stackctl.wire.proto.CommitImageReply;
import io.stackctl.wire.proto.CommitImageRequest;
import io.stackctl.wire.proto.FindBlobsReply;
import io.stackctl.wire.proto.FindBlobsRequest;
import io.stackctl.wire.proto.ImagesGrpc;
import io.stackctl.wire.proto.UploadBlobPart;
import io.stackctl.wire.proto.UploadBlobReply;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ImageUploadTest {
    private static final byte[] LAYER = "layer".getBytes(UTF_8);
    private static final String DIGEST = ImageConfig.digestOf(LAYER);

    @Test
    void aLayerCountsAsSentEvenIfItsReplyIsLost() throws Exception {
        String config = """
                {"os": "linux", "architecture": "amd64", "rootfs": {"diff_ids": ["sha256:%s"]}}
                """.formatted(DIGEST);
        var upload =
                new ImageClient.Upload("", "web:1", true, List.of(ImageConfig.parse(config.getBytes(UTF_8))), false);
        try (var cluster = new FakeCluster(new ManagerThatLosesTheReply())) {
            var channel = cluster.channel();
            try {
                assertThat(new ImageClient(channel).push(upload, new OneLayer()))
                        .isEqualTo(new ImageClient.UploadResult("web:1", 1, LAYER.length, List.of()));
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static final class ManagerThatLosesTheReply extends ImagesGrpc.ImagesImplBase {
        private final AtomicBoolean stored = new AtomicBoolean();

        @Override
        public void findBlobs(FindBlobsRequest request, StreamObserver<FindBlobsReply> client) {
            var reply = FindBlobsReply.newBuilder();
            if (!stored.get()) {
                reply.addMissing(BlobMessage.newBuilder().setDigest(DIGEST));
            }
            client.onNext(reply.build());
            client.onCompleted();
        }

        @Override
        public StreamObserver<UploadBlobPart> uploadBlob(StreamObserver<UploadBlobReply> client) {
            return new StreamObserver<>() {
                @Override
                public void onNext(UploadBlobPart part) {}

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {
                    stored.set(true);
                    client.onError(Status.UNAVAILABLE.asException());
                }
            };
        }

        @Override
        public void commitImage(CommitImageRequest request, StreamObserver<CommitImageReply> client) {
            client.onNext(CommitImageReply.newBuilder()
                    .setReference(request.getName())
                    .build());
            client.onCompleted();
        }
    }

    private static final class OneLayer implements ImageClient.Source {
        @Override
        public void prepare(List<String> digests) {}

        @Override
        public long minSize(String digest) {
            return LAYER.length;
        }

        @Override
        public InputStream open(String digest) {
            return new ByteArrayInputStream(LAYER);
        }

        @Override
        public void onReplicationProgress(long bytes, long total) {}
    }
}
