package io.stackctl.node.member.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.stackctl.wire.proto.RestoreClusterReply;
import io.stackctl.wire.proto.RestoreClusterRequest;
import io.stackctl.wire.proto.RestoreOptionsMessage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreUploadTest {
    private final AtomicBoolean fileInUse = new AtomicBoolean();
    private final List<String> restored = new ArrayList<>();
    private final List<Status.Code> results = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void aConcurrentUploadIsRefusedAndLeavesTheFirstIntact() {
        var first = upload("first");
        var second = upload("second");
        first.onCompleted();
        second.onError(Status.CANCELLED.asException());

        assertThat(restored).containsExactly("first");
        assertThat(results).containsExactly(Status.Code.FAILED_PRECONDITION, Status.Code.OK);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void anUploadThatHasEndedDoesNotAffectTheNext() {
        var failed = upload("first");
        failed.onNext(RestoreClusterRequest.getDefaultInstance());
        var next = upload("second");
        failed.onError(Status.CANCELLED.asException());
        next.onCompleted();

        assertThat(restored).containsExactly("second");
    }

    private RestoreUpload upload(String content) {
        var recorder = new Recorder();
        var upload = new RestoreUpload(directory.resolve("backup"), fileInUse, recorder, recorder);
        upload.onNext(RestoreClusterRequest.newBuilder()
                .setOptions(RestoreOptionsMessage.getDefaultInstance())
                .build());
        upload.onNext(RestoreClusterRequest.newBuilder()
                .setContent(ByteString.copyFromUtf8(content))
                .build());
        return upload;
    }

    private final class Recorder implements RestoreUpload.Restore, StreamObserver<RestoreClusterReply> {
        @Override
        public void check() {}

        @Override
        public RestoreClusterReply run(Path backup, RestoreOptionsMessage options) {
            restored.add(Assertions.contentOf(backup.toFile()));
            return RestoreClusterReply.getDefaultInstance();
        }

        @Override
        public void onNext(RestoreClusterReply reply) {}

        @Override
        public void onError(Throwable failure) {
            results.add(Status.fromThrowable(failure).getCode());
        }

        @Override
        public void onCompleted() {
            results.add(Status.Code.OK);
        }
    }
}
