package io.stackctl.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.retry.ResendQueue;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RemoteRunTest {
    private static final ExecOutput LINE =
            ExecOutput.newBuilder().setOutput(ByteString.copyFromUtf8("line")).build();

    /** gRPC reports a lost connection only after the buffered output is read, and accepts no message until then. */
    @Test
    void outputIsReadWhileNothingCanBeSent() throws Exception {
        var channel = new Channel() {
            @Override
            public <I, O> ClientCall<I, O> newCall(MethodDescriptor<I, O> method, CallOptions options) {
                return new StalledCall<>(
                        method.parseResponse(LINE.toByteString().newInput()),
                        Objects.requireNonNull(options.getExecutor()));
            }

            @Override
            public String authority() {
                return "manager";
            }
        };

        try (var run = new RemoteRun(channel, "task", Optional.empty())) {
            for (int i = 0; i < 3 * ResendQueue.ACKNOWLEDGMENT_INTERVAL; i++) {
                assertThat(run.next()).isInstanceOf(RemoteCommand.Output.Text.class);
            }
        }
    }

    /** Accepts only the first message, and has endless output. */
    private static final class StalledCall<I, O> extends ClientCall<I, O> {
        private final O output;
        private final Executor executor;
        private Listener<O> listener = new Listener<>() {};
        private volatile boolean ready = true;

        StalledCall(O output, Executor executor) {
            this.output = output;
            this.executor = executor;
        }

        @Override
        public void start(Listener<O> responses, Metadata headers) {
            listener = responses;
        }

        @Override
        public void request(int count) {
            executor.execute(() -> listener.onMessage(output));
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public void sendMessage(I message) {
            ready = false;
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}

        @Override
        public void halfClose() {}
    }
}
