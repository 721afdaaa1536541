package io.stackctl.node.agent.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ConnectivityState;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.SlowLink;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.agent.link.ManagerLink.LinkBroken;
import io.stackctl.node.limits.Limits;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.LogChunk;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.MembershipUpdate;
import io.stackctl.wire.proto.PublishLogsReply;
import io.stackctl.wire.proto.ReportsAccepted;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class GrpcManagerLinkTest {
    private static final int LARGE = 1_000_000;

    private final List<LogChunk> chunks = new CopyOnWriteArrayList<>();

    @Test
    void messagesAndLinesGoInBothDirectionsAndARefusalReportsWhy() throws Exception {
        var server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Echo())
                .build()
                .start();
        var channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        try {
            var link = new GrpcManagerLink(() -> channel);
            try (var session = link.open()) {
                session.send(hello("node-1"));
                assertThat(session.receive().orElseThrow().getAccepted().getSequence())
                        .isEqualTo(6);
                session.finish();
                assertThat(session.receive()).isEmpty();
            }
            try (var session = link.open()) {
                session.send(hello("stranger"));
                assertThatThrownBy(session::receive)
                        .isInstanceOf(LinkBroken.class)
                        .hasMessage("PERMISSION_DENIED: who are you?");
            }
            try (var sink = link.publishLogs()) {
                assertThat(sink.send(LogChunk.newBuilder().setRequestId("r").build()))
                        .isTrue();
                sink.finish();
            }
            assertThat(chunks).hasSize(1);
        } finally {
            channel.shutdownNow();
            server.shutdownNow().awaitTermination();
        }
    }

    @Test
    void aManagerThatIsNotThereBreaksTheLink() throws IOException {
        var channel =
                NettyChannelBuilder.forAddress("127.0.0.1", 1).usePlaintext().build();
        try (var session = new GrpcManagerLink(() -> channel).open()) {
            assertThatThrownBy(session::receive).isInstanceOf(LinkBroken.class).hasMessageContaining("UNAVAILABLE");
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aMessageThatTakesLongerThanASilenceArrives() throws Exception {
        var server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Echo())
                .build()
                .start();
        int bytesPerSecond = LARGE / (2 * (int) Limits.MIN_MANAGER_TIMEOUT.toSeconds());
        try (var slow = new SlowLink(server.getPort(), bytesPerSecond)) {
            var channel = NettyChannelBuilder.forAddress("127.0.0.1", slow.port())
                    .usePlaintext()
                    .build();
            Await.until("a connection", WorkerFixture.LIMIT, () -> channel.getState(true) == ConnectivityState.READY);
            try (var session = new GrpcManagerLink(() -> channel).open()) {
                session.send(hello("slow"));
                assertThat(session.receive().orElseThrow().getMembership().getRoot())
                        .hasSize(LARGE);
            } finally {
                channel.shutdownNow();
            }
        } finally {
            server.shutdownNow().awaitTermination();
        }
    }

    private static AgentMessage hello(String node) {
        return AgentMessage.newBuilder()
                .setHello(Hello.newBuilder().setNodeId(node))
                .build();
    }

    /** Responds to a Hello message with the length of the node ID. */
    private final class Echo extends AgentsGrpc.AgentsImplBase {
        @Override
        public StreamObserver<AgentMessage> session(StreamObserver<ManagerMessage> responses) {
            return new StreamObserver<>() {
                @Override
                public void onNext(AgentMessage message) {
                    var name = message.getHello().getNodeId();
                    if (name.equals("stranger")) {
                        responses.onError(Status.PERMISSION_DENIED
                                .withDescription("who are you?")
                                .asException());
                        return;
                    }
                    if (name.equals("slow")) {
                        responses.onNext(ManagerMessage.newBuilder()
                                .setMembership(MembershipUpdate.newBuilder().setRoot("x".repeat(LARGE)))
                                .build());
                        return;
                    }
                    responses.onNext(ManagerMessage.newBuilder()
                            .setAccepted(ReportsAccepted.newBuilder().setSequence(name.length()))
                            .build());
                }

                @Override
                public void onError(Throwable cause) {}

                @Override
                public void onCompleted() {
                    responses.onCompleted();
                }
            };
        }

        @Override
        public StreamObserver<LogChunk> publishLogs(StreamObserver<PublishLogsReply> responses) {
            return new StreamObserver<>() {
                @Override
                public void onNext(LogChunk chunk) {
                    chunks.add(chunk);
                }

                @Override
                public void onError(Throwable cause) {}

                @Override
                public void onCompleted() {
                    responses.onNext(PublishLogsReply.getDefaultInstance());
                    responses.onCompleted();
                }
            };
        }
    }
}
