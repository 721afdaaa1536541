package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.stackctl.wire.proto.ImagesGrpc;
import io.stackctl.wire.proto.RemoveImageReply;
import io.stackctl.wire.proto.RemoveImageRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RemoveImagesTest {
    private static final String REFUSAL =
            "no such image: web:1; it belongs to a stack, which you must specify with --stack";

    private final FakeCluster cluster = new FakeCluster(new ImagesGrpc.ImagesImplBase() {
        @Override
        public void removeImage(RemoveImageRequest request, StreamObserver<RemoveImageReply> client) {
            if (request.getStack().equals("shop")) {
                FakeCluster.respond(client, RemoveImageReply.getDefaultInstance());
                return;
            }
            client.onError(Status.NOT_FOUND.withDescription(REFUSAL).asException());
        }
    });

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void forceSucceedsButSaysWhyNothingWasRemoved() {
        var run = CommandRun.of(cluster, "image", "rm", "--force", "web:1");

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).isEqualTo("warning: " + REFUSAL + "\n");
    }

    @Test
    void aRemovalPrintsOnlyTheName() {
        var run = CommandRun.of(cluster, "image", "rm", "--force", "--stack", "shop", "web:1");

        assertThat(run.out()).isEqualTo("web:1\n");
        assertThat(run.err()).isEqualTo(CommandRun.CLUSTER_LINE);
    }
}
