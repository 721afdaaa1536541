package io.stackctl.node.control.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.stackctl.node.trust.Caller;
import io.stackctl.wire.proto.LogChunk;
import io.stackctl.wire.proto.PublishLogsReply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogBrokerTest {
    /** gRPC throws if a call is completed twice. */
    private static final class Calls implements StreamObserver<PublishLogsReply> {
        private final List<String> made = new ArrayList<>();

        @Override
        public void onNext(PublishLogsReply reply) {
            made.add("reply");
        }

        @Override
        public void onError(Throwable cause) {
            made.add("error");
        }

        @Override
        public void onCompleted() {
            made.add("end");
        }
    }

    @Test
    void aNodeWhoseClientHasGoneGetsAResponseOnceHoweverMuchItReports() {
        var calls = new Calls();
        var stream = new LogBroker().publish(calls, new Caller.Local());
        stream.onNext(LogChunk.newBuilder().setRequestId("gone").build());
        stream.onNext(LogChunk.newBuilder().setRequestId("gone").build());
        stream.onCompleted();
        assertThat(calls.made).containsExactly("reply", "end");
    }
}
