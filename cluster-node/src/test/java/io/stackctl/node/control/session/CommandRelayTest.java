package io.stackctl.node.control.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.stackctl.wire.proto.ExecEndOfInput;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks what a manager relays between a client and the node that runs its command. */
class CommandRelayTest {
    private static final ExecInput TYPED =
            ExecInput.newBuilder().setInput(ByteString.copyFromUtf8("x")).build();
    private static final ExecInput END =
            ExecInput.newBuilder().setEnd(ExecEndOfInput.getDefaultInstance()).build();
    private static final ExecOutput CODE =
            ExecOutput.newBuilder().setExitCode(3).build();

    private final Side<ExecOutput> client = new Side<>();
    private final Side<ExecInput> node = new Side<>();
    private final List<String> ends = new ArrayList<>();
    private final CommandRelay passage = new CommandRelay(client, () -> ends.add("end"));

    @Test
    void whatIsTypedWhileTheCommandEndsGoesNowhere() {
        assertThat(passage.attach(node)).isTrue();
        passage.input(TYPED);
        passage.output(CODE);
        passage.complete();
        passage.input(TYPED);
        passage.endInput();
        assertThat(node.received).containsExactly(TYPED);
        assertThat(client.received).containsExactly(CODE);
        assertThat(ends).hasSize(1);
    }

    @Test
    void aClientThatHasSentAllBeforeTheNodeCallsBackEndsTheInput() {
        passage.endInput();
        passage.attach(node);
        assertThat(node.received).containsExactly(END);
    }

    @Test
    void neitherSideIsSentMoreThanTheOtherHasRoomFor() {
        node.ready = false;
        passage.attach(node);
        assertThat(client.requested).isZero();
        assertThat(node.requested).isEqualTo(1);
        node.ready = true;
        client.ready = false;
        passage.onReady();
        passage.output(CODE);
        assertThat(client.requested).isEqualTo(1);
        assertThat(node.requested).isEqualTo(1);
    }

    @Test
    void onlyANodeThatNeverCallsBackIsGivenUp() {
        var late = Status.UNAVAILABLE.asException();
        passage.attach(node);
        passage.failIfUnattached(late);
        assertThat(ends).isEmpty();

        var silent = new CommandRelay(client, () -> ends.add("silent"));
        silent.failIfUnattached(late);
        assertThat(ends).containsExactly("silent");
        assertThat(silent.attach(new Side<>())).isFalse();
    }

    /** One side's stream. Like gRPC, it throws if it is used after it has ended. */
    private static final class Side<M> extends ServerCallStreamObserver<M> {
        private final List<M> received = new ArrayList<>();
        private boolean ready = true;
        private boolean over;
        private int requested;

        @Override
        public void onNext(M message) {
            requireOpen();
            received.add(message);
        }

        @Override
        public void onError(Throwable cause) {
            onCompleted();
        }

        @Override
        public void onCompleted() {
            requireOpen();
            over = true;
        }

        private void requireOpen() {
            if (over) {
                throw new IllegalStateException("Stream is already completed, no further calls are allowed");
            }
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public void request(int count) {
            requested += count;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoInboundFlowControl() {}
    }
}
