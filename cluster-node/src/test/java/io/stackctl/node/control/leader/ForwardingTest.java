package io.stackctl.node.control.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.Caller;
import io.stackctl.wire.MetadataLimit;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.proto.RaftGrpc;
import io.stackctl.wire.proto.RaftReply;
import io.stackctl.wire.proto.RaftRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Calls that reach a manager that is not the leader. */
class ForwardingTest {
    private static final ForwardedCaller BEHALF = new ForwardedCaller(() -> ClusterState.EMPTY, InstantSource.system());

    private final List<Server> servers = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();

    @AfterEach
    void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        servers.forEach(Server::shutdownNow);
    }

    /** Responds with its own name and the request's sequence number. */
    private static final class Echo extends RaftGrpc.RaftImplBase {
        private final String name;
        private final BlockingQueue<String> ends = new LinkedBlockingQueue<>();

        Echo(String name) {
            this.name = name;
        }

        private RaftReply reply(RaftRequest request) {
            return RaftReply.newBuilder()
                    .setSequence(request.getSequence())
                    .setBody(ByteString.copyFromUtf8(name))
                    .build();
        }

        @Override
        public void call(RaftRequest request, StreamObserver<RaftReply> replies) {
            if (request.getTo().equals("nobody")) {
                replies.onError(Status.NOT_FOUND.withDescription("nobody here").asException());
                return;
            }
            replies.onNext(reply(request));
            replies.onCompleted();
        }

        @Override
        public StreamObserver<RaftRequest> append(StreamObserver<RaftReply> replies) {
            return new StreamObserver<>() {
                @Override
                public void onNext(RaftRequest request) {
                    replies.onNext(reply(request));
                }

                @Override
                public void onError(Throwable failure) {
                    ends.add("given up");
                }

                @Override
                public void onCompleted() {
                    ends.add("completed");
                    replies.onCompleted();
                }
            };
        }
    }

    private ManagedChannel serve(Echo echo, ServerInterceptor... interceptors) throws Exception {
        var name = UUID.randomUUID().toString();
        servers.add(InProcessServerBuilder.forName(name)
                .addService(ServerInterceptors.intercept(echo, interceptors))
                .build()
                .start());
        var channel = InProcessChannelBuilder.forName(name).build();
        channels.add(channel);
        return channel;
    }

    private ManagedChannel dial(int port) {
        var channel = ManagedChannelBuilder.forAddress("127.0.0.1", port)
                .proxyDetector(_ -> null)
                .usePlaintext()
                .build();
        channels.add(channel);
        return channel;
    }

    private static Forwarding to(Optional<Channel> leader) {
        return new Forwarding(new NodeId("follower"), () -> false, () -> leader, Optional.empty(), BEHALF);
    }

    private static RaftRequest request(long sequence) {
        return RaftRequest.newBuilder().setSequence(sequence).build();
    }

    @Test
    void aCallIsServedByTheLeader() throws Exception {
        var leader = serve(new Echo("leader"));
        var follower = serve(new Echo("follower"), to(Optional.of(leader)));

        var reply = RaftGrpc.newBlockingStub(follower).call(request(7));

        assertThat(reply.getSequence()).isEqualTo(7);
        assertThat(reply.getBody().toStringUtf8()).isEqualTo("leader");
    }

    @Test
    void aBrokenConnectionToTheLeaderIsExplained() throws Exception {
        try (var port = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            var leader = dial(port.getLocalPort());
            var follower = serve(new Echo("follower"), to(Optional.of(leader)));

            var reply = RaftGrpc.newFutureStub(follower).call(request(7));
            try (var connection = port.accept()) {
                var _ = connection.getInputStream().read();
                connection.setSoLinger(true, 0);
            }

            assertThatThrownBy(reply::get)
                    .hasMessageContainingAll("UNAVAILABLE", "the connection to the leader failed", "run it again");
        }
    }

    @Test
    void aFormerLeaderThatRefusesKeepsItsOwnExplanation() throws Exception {
        var leader = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                .addService(new RaftGrpc.RaftImplBase() {
                    @Override
                    public void call(RaftRequest request, StreamObserver<RaftReply> replies) {
                        replies.onError(
                                Status.UNAVAILABLE.withDescription("no leader").asException());
                    }
                })
                .build()
                .start();
        servers.add(leader);
        var follower = serve(new Echo("follower"), to(Optional.of(dial(leader.getPort()))));

        assertThatThrownBy(() -> RaftGrpc.newBlockingStub(follower).call(request(7)))
                .hasMessage("UNAVAILABLE: no leader");
    }

    @Test
    void theLeaderLearnsWhatTheCallerReads() throws Exception {
        var received = new AtomicReference<>(new Metadata());
        var leader = serve(new Echo("leader"), new ServerInterceptor() {
            @Override
            public <Q, R> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                received.set(headers);
                return next.startCall(call, headers);
            }
        });
        var follower = serve(new Echo("follower"), to(Optional.of(leader)));

        var _ = RaftGrpc.newBlockingStub(follower)
                .withInterceptors(ReaderFormat.announcer(), MetadataLimit.announcer())
                .call(request(1));

        assertThat(ReaderFormat.of(received.get())).isEqualTo(ReaderFormat.NEWEST);
        assertThat(MetadataLimit.of(received.get())).isEqualTo(MetadataLimit.MAX_BYTES);
    }

    @Test
    void theLeaderRespondsItself() throws Exception {
        var alone = serve(
                new Echo("leader"),
                new Forwarding(new NodeId("leader"), () -> true, Optional::empty, Optional.empty(), BEHALF));
        assertThat(RaftGrpc.newBlockingStub(alone).call(request(1)).getBody().toStringUtf8())
                .isEqualTo("leader");
    }

    @Test
    void theLeadersRefusalComesBackAsItIs() throws Exception {
        var leader = serve(new Echo("leader"));
        var follower = serve(new Echo("follower"), to(Optional.of(leader)));
        var refused = catchThrowableOfType(
                StatusRuntimeException.class,
                () -> RaftGrpc.newBlockingStub(follower)
                        .call(RaftRequest.newBuilder().setTo("nobody").build()));
        assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
        assertThat(refused.getStatus().getDescription()).isEqualTo("nobody here");
    }

    @Test
    void withoutALeaderTheCallerIsInstructedToTryAgain() throws Exception {
        var follower = serve(new Echo("follower"), to(Optional.empty()));
        var refused = catchThrowableOfType(
                StatusRuntimeException.class,
                () -> RaftGrpc.newBlockingStub(follower).call(request(1)));
        assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(refused.getStatus().getDescription()).contains("no leader");
    }

    @Test
    void aCallIsPassedOnOnlyOnce() throws Exception {
        var third = serve(new Echo("third"));
        var second = serve(new Echo("second"), to(Optional.of(third)));
        var first = serve(new Echo("first"), to(Optional.of(second)));
        assertThat(RaftGrpc.newBlockingStub(first).call(request(1)).getBody().toStringUtf8())
                .isEqualTo("second");
    }

    private static ServerInterceptor as(Caller caller) {
        return new ServerInterceptor() {
            @Override
            public <Q, R> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                return Contexts.interceptCall(Context.current().withValue(Caller.KEY, caller), call, headers, next);
            }
        };
    }

    private static ServerInterceptor seen(BlockingQueue<Caller> callers) {
        return new ServerInterceptor() {
            @Override
            public <Q, R> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                callers.add(Caller.current());
                return next.startCall(call, headers);
            }
        };
    }

    /** The follower authorizes the client based on an older state. */
    @Test
    void theLeaderLetsInWhomItsOwnStateKnows() throws Exception {
        var client = new Trust.Client(
                new ClientId("c1"), "ci", Instant.now(), Instant.now().plus(Duration.ofHours(1)), "sha256:1");
        var trust = Authority.create(Instant.now()).trust(Trust.CERTIFICATE_LIFE);
        var state =
                new AtomicReference<>(ClusterState.EMPTY.with(new Change.PutTrust(trust.withClients(List.of(client)))));
        var callers = new LinkedBlockingQueue<Caller>();
        var leader = serve(
                new Echo("leader"),
                seen(callers),
                new Forwarding(
                        new NodeId("leader"),
                        () -> true,
                        Optional::empty,
                        Optional.empty(),
                        new ForwardedCaller(state::get, InstantSource.system())),
                as(new Caller.Member(new NodeId("follower"), Node.Role.MANAGER, "192.0.2.1")));
        var follower = serve(
                new Echo("follower"),
                to(Optional.of(leader)),
                as(new Caller.Client(client.id(), client.name(), "192.0.2.7", Grant.ADMIN)));

        RaftGrpc.newBlockingStub(follower).call(request(1));
        assertThat(callers).containsExactly(new Caller.Client(client.id(), "ci", "192.0.2.7", Grant.ADMIN));

        state.set(ClusterState.EMPTY.with(new Change.PutTrust(trust)));
        var refused = catchThrowableOfType(
                StatusRuntimeException.class,
                () -> RaftGrpc.newBlockingStub(follower).call(request(2)));
        assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(refused.getStatus().getDescription()).contains("client certificate c1 was revoked");
        assertThat(callers).hasSize(1);
    }

    @Test
    void aClientCannotActForOthers() throws Exception {
        var leader = serve(new Echo("leader"));
        var client = new Caller.Client(new ClientId("c1"), "ci", "192.0.2.7", Grant.ADMIN);
        var follower = serve(new Echo("follower"), to(Optional.of(leader)), as(client));
        var claims = new Metadata();
        claims.put(Metadata.Key.of("stackctl-forwarded-by", Metadata.ASCII_STRING_MARSHALLER), "m2");
        var reply = RaftGrpc.newBlockingStub(follower)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(claims))
                .call(request(1));
        assertThat(reply.getBody().toStringUtf8()).as("the responding manager").isEqualTo("leader");
    }

    @Test
    void aStreamGoesInBothDirectionsAndEndsWhenItsCallerEndsIt() throws Exception {
        var echo = new Echo("leader");
        var follower = serve(new Echo("follower"), to(Optional.of(serve(echo))));
        var replies = new LinkedBlockingQueue<Long>();
        var requests = RaftGrpc.newStub(follower).append(collect(replies));

        for (long sequence = 1; sequence <= 500; sequence++) {
            requests.onNext(request(sequence));
        }
        for (long sequence = 1; sequence <= 500; sequence++) {
            assertThat(replies.poll(30, TimeUnit.SECONDS)).isEqualTo(sequence);
        }
        requests.onCompleted();

        assertThat(echo.ends.poll(30, TimeUnit.SECONDS)).isEqualTo("completed");
        assertThat(replies.poll(30, TimeUnit.SECONDS))
                .as("the end of the stream")
                .isEqualTo(-1);
    }

    @Test
    void theLeaderLearnsThatACallerGaveUp() throws Exception {
        var echo = new Echo("leader");
        var follower = serve(new Echo("follower"), to(Optional.of(serve(echo))));
        var replies = new LinkedBlockingQueue<Long>();
        var requests = RaftGrpc.newStub(follower).append(collect(replies));
        requests.onNext(request(1));
        assertThat(replies.poll(30, TimeUnit.SECONDS)).isEqualTo(1);

        requests.onError(Status.CANCELLED.asException());

        assertThat(echo.ends.poll(30, TimeUnit.SECONDS)).isEqualTo("given up");
    }

    private static StreamObserver<RaftReply> collect(BlockingQueue<Long> replies) {
        return new StreamObserver<>() {
            @Override
            public void onNext(RaftReply reply) {
                replies.add(reply.getSequence());
            }

            @Override
            public void onError(Throwable failure) {
                replies.add(-2L);
            }

            @Override
            public void onCompleted() {
                replies.add(-1L);
            }
        };
    }
}
