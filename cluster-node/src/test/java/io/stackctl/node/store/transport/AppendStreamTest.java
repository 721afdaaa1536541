package io.stackctl.node.store.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.stackctl.wire.proto.RaftRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Raft must be notified of a failed send exactly once, because it recycles the message's buffers on each notification.
 */
class AppendStreamTest {
    private final ScheduledExecutorService deadlines = Executors.newSingleThreadScheduledExecutor();
    private final List<Throwable> received = new ArrayList<>();

    @AfterEach
    void stop() {
        deadlines.shutdownNow();
    }

    @Test
    void whereTheStreamContinuesTheSenderIsInformed() {
        var stream = AppendStream.open(new WithoutMemory(false), deadlines, new ReplicationThrottle());
        assertThatThrownBy(() -> send(stream)).isInstanceOf(OutOfMemoryError.class);
        assertThat(received).isEmpty();
    }

    @Test
    void whereTheStreamEndsOverItTheWaiterIs() {
        var stream = AppendStream.open(new WithoutMemory(true), deadlines, new ReplicationThrottle());
        assertThat(send(stream)).isTrue();
        assertThat(received).hasSize(1);
        assertThat(send(stream)).isFalse();
    }

    private boolean send(AppendStream stream) {
        return stream.send(RaftRequest.newBuilder(), (_, failure) -> received.add(failure), Duration.ofMinutes(1));
    }

    /** {@code ends} is whether a call closes when one of its messages fails. */
    private static final class WithoutMemory extends Channel {
        private final boolean ends;

        WithoutMemory(boolean ends) {
            this.ends = ends;
        }

        @Override
        public String authority() {
            return "";
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            return new ClientCall<>() {
                private Listener<R> listener = new Listener<>() {};

                @Override
                public void start(Listener<R> caller, Metadata headers) {
                    listener = caller;
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {
                    if (ends) {
                        listener.onClose(Status.CANCELLED, new Metadata());
                    }
                    throw new OutOfMemoryError("of a test");
                }
            };
        }
    }
}
