package io.stackctl.node.volume.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.trust.Caller;
import io.stackctl.wire.proto.VolumePeer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VolumeReceiverTest {
    private final String name = InProcessServerBuilder.generateName();
    private final VolumeReceiver receiver = new VolumeReceiver();
    private final List<String> written = new CopyOnWriteArrayList<>();
    private Server server;

    /** Every call comes from the node {@code source}. */
    @BeforeEach
    void serve() throws IOException {
        var caller = new Caller.Member(new NodeId("source"), Node.Role.WORKER, "");
        server = InProcessServerBuilder.forName(name)
                .addService(receiver)
                .intercept(new ServerInterceptor() {
                    @Override
                    public <Q, R> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                        return Contexts.interceptCall(
                                Context.current().withValue(Caller.KEY, caller), call, headers, next);
                    }
                })
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
    }

    private static VolumePeer peer(String node, String token) {
        return VolumePeer.newBuilder()
                .setNodeId(node)
                .setHostname(node)
                .setToken(token)
                .build();
    }

    private Optional<VolumeSender> connect(String token) throws InterruptedException {
        return VolumeSender.open(
                peer("target", token), InProcessChannelBuilder.forName(name).build());
    }

    private VolumeReceiver.Transfer expect(String node) {
        return receiver.expect(peer(node, "token"), data -> written.add(data.toStringUtf8()));
    }

    @Test
    void allDataIsWrittenInOrderBeforeTheSenderFinishes() throws Exception {
        var chunks = List.of("a", "b", "c", "d", "e", "f", "g");
        try (var _ = expect("source");
                var sender = connect("token").orElseThrow()) {
            for (var chunk : chunks) {
                sender.send(ByteString.copyFromUtf8(chunk));
            }
            sender.finish();
            assertThat(written).isEqualTo(chunks);
        }
    }

    @Test
    void aTokenIsValidOnceAndOnlyWhileItsCommandRuns() throws Exception {
        try (var _ = expect("source")) {
            assertThat(connect("other")).isEmpty();
            try (var _ = connect("token").orElseThrow()) {
                assertThat(connect("token")).isEmpty();
            }
        }
        expect("source").close();
        assertThat(connect("token")).isEmpty();
    }

    @Test
    void theTokenOfAnotherNodeIsRefused() throws Exception {
        try (var _ = expect("another")) {
            assertThat(connect("token")).isEmpty();
        }
    }

    @Test
    void nothingIsWrittenAfterTheCommandHasEnded() throws Exception {
        var transfer = expect("source");
        try (var sender = connect("token").orElseThrow()) {
            transfer.close();
            assertThatThrownBy(() -> {
                        sender.send(ByteString.copyFromUtf8("late"));
                        sender.finish();
                    })
                    .hasMessage("lost the connection to node target");
            assertThat(written).isEmpty();
        }
    }

    @Test
    void theSenderReportsWhyTheReceiverCannotWrite() throws Exception {
        VolumeReceiver.Sink full = _ -> {
            throw new IOException("No space left on device");
        };
        try (var _ = receiver.expect(peer("source", "token"), full);
                var sender = connect("token").orElseThrow()) {
            assertThatThrownBy(() -> {
                        sender.send(ByteString.copyFromUtf8("data"));
                        sender.finish();
                    })
                    .hasMessage("cannot write to node target: No space left on device");
        }
    }
}
