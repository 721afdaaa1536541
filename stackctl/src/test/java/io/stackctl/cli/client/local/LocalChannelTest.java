package io.stackctl.cli.client.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that {@link LocalChannel} behaves like a standard gRPC channel against a real gRPC server. */
class LocalChannelTest {
    private static final int ANSWER_BYTES = 8 << 20;
    private static final int METADATA_BYTES = 64 << 10;

    private static final Metadata.Key<String> WORD = Metadata.Key.of("word", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<byte[]> BYTES = Metadata.Key.of("bytes-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final MethodDescriptor<byte[], byte[]> ECHO = method("Echo", MethodType.UNARY);
    private static final MethodDescriptor<byte[], byte[]> REFUSE = method("Refuse", MethodType.UNARY);
    private static final MethodDescriptor<byte[], byte[]> WAIT = method("Wait", MethodType.UNARY);
    private static final MethodDescriptor<byte[], byte[]> COUNT = method("Count", MethodType.SERVER_STREAMING);
    private static final MethodDescriptor<byte[], byte[]> FLOOD = method("Flood", MethodType.SERVER_STREAMING);
    private static final MethodDescriptor<byte[], byte[]> WAIT_LONG = method("WaitLong", MethodType.SERVER_STREAMING);
    private static final MethodDescriptor<byte[], byte[]> TALK = method("Talk", MethodType.BIDI_STREAMING);

    private static final int FLOOD_BYTES = 100_000;

    @TempDir
    private Path directory;

    private final MultiThreadIoEventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final AtomicReference<Metadata> received = new AtomicReference<>(new Metadata());
    private final CountDownLatch waiting = new CountDownLatch(1);
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private final CountDownLatch heldUp = new CountDownLatch(1);

    private Path socket = Path.of("");
    private Server server;
    private LocalChannel channel;

    /** The status that the server returns from the Refuse method. */
    private Status refusal = Status.OK;

    private static MethodDescriptor<byte[], byte[]> method(String name, MethodType type) {
        var plain = new BytesMarshaller();
        return MethodDescriptor.newBuilder(plain, plain)
                .setFullMethodName("test.Test/" + name)
                .setType(type)
                .build();
    }

    @BeforeEach
    void start() throws IOException {
        socket = directory.resolve("socket");
        server = NettyServerBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .channelType(EpollServerDomainSocketChannel.class)
                .bossEventLoopGroup(threads)
                .workerEventLoopGroup(threads)
                .maxInboundMessageSize(ANSWER_BYTES)
                .intercept(new ServerInterceptor() {
                    @Override
                    public <Q, R> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                        received.set(headers);
                        return next.startCall(call, headers);
                    }
                })
                .addService(ServerServiceDefinition.builder("test.Test")
                        .addMethod(ECHO, ServerCalls.asyncUnaryCall(LocalChannelTest::echo))
                        .addMethod(REFUSE, ServerCalls.asyncUnaryCall(this::refuse))
                        .addMethod(WAIT, ServerCalls.asyncUnaryCall(this::leaveWaiting))
                        .addMethod(COUNT, ServerCalls.asyncServerStreamingCall(LocalChannelTest::count))
                        .addMethod(FLOOD, ServerCalls.asyncServerStreamingCall(this::flood))
                        .addMethod(WAIT_LONG, ServerCalls.asyncServerStreamingCall(this::leaveWaiting))
                        .addMethod(TALK, ServerCalls.asyncBidiStreamingCall(response -> response))
                        .build())
                .build()
                .start();
        channel = new LocalChannel(socket, ANSWER_BYTES, METADATA_BYTES, this::streams);
    }

    @AfterEach
    void stop() throws InterruptedException {
        channel.shutdownNow();
        server.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
        threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).await(10, TimeUnit.SECONDS);
    }

    private ManagedChannel streams() {
        return NettyChannelBuilder.forAddress(new DomainSocketAddress(socket.toFile()))
                .channelType(EpollDomainSocketChannel.class)
                .eventLoopGroup(threads)
                .usePlaintext()
                .build();
    }

    private static void echo(byte[] query, StreamObserver<byte[]> response) {
        response.onNext(query);
        response.onCompleted();
    }

    private void refuse(byte[] query, StreamObserver<byte[]> response) {
        var trailers = new Metadata();
        trailers.put(BYTES, query);
        trailers.put(WORD, "refused");
        response.onError(refusal.asRuntimeException(trailers));
    }

    private void leaveWaiting(byte[] query, StreamObserver<byte[]> response) {
        Context.current().addListener(_ -> cancelled.countDown(), Runnable::run);
        waiting.countDown();
    }

    /** Sends as many responses as the request specifies. */
    private static void count(byte[] query, StreamObserver<byte[]> response) {
        for (int at = 0; at < query[0]; at++) {
            response.onNext(bytes(length(at)));
        }
        response.onCompleted();
    }

    /** Covers empty messages, several messages per frame, and messages that span frames. */
    private static int length(int at) {
        return at % 10 * at * 17;
    }

    /** Sends while the client reads, and signals when flow control blocks. */
    private void flood(byte[] query, StreamObserver<byte[]> response) {
        var call = (ServerCallStreamObserver<byte[]>) response;
        call.setOnCancelHandler(cancelled::countDown);
        call.setOnReadyHandler(() -> {
            while (call.isReady() && !call.isCancelled()) {
                call.onNext(bytes(FLOOD_BYTES));
            }
            heldUp.countDown();
        });
    }

    private byte[] call(MethodDescriptor<byte[], byte[]> method, CallOptions options, byte[] query) {
        return ClientCalls.blockingUnaryCall(channel, method, options, query);
    }

    private byte[] call(MethodDescriptor<byte[], byte[]> method, byte[] query) {
        return call(method, CallOptions.DEFAULT, query);
    }

    /**
     * Starts a call that gets no response, and returns once the server has received it. {@code failure} receives its
     * error.
     */
    private Thread waiting(AtomicReference<Throwable> failure) throws InterruptedException {
        var caller = Thread.ofPlatform().start(() -> {
            try {
                call(WAIT, new byte[0]);
            } catch (StatusRuntimeException ended) {
                failure.set(ended);
            }
        });
        assertThat(waiting.await(30, TimeUnit.SECONDS)).isTrue();
        return caller;
    }

    private static byte[] bytes(int length) {
        var bytes = new byte[length];
        for (int at = 0; at < length; at++) {
            bytes[at] = (byte) (at * 31 + at / 251);
        }
        return bytes;
    }

    @Test
    void queriesAndResponsesOfAnyLengthArriveWhole() {
        for (int length : new int[] {0, 1, 16_379, 16_380, 65_530, 65_531, 3_000_000}) {
            assertThat(Arrays.equals(call(ECHO, bytes(length)), bytes(length)))
                    .as("%s bytes", length)
                    .isTrue();
        }
    }

    @Test
    void aResponseThatIsTooLongIsRefused() {
        channel = new LocalChannel(socket, 1_000, METADATA_BYTES, this::streams);
        assertThatThrownBy(() -> call(ECHO, bytes(1_001)))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        refused -> assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED))
                .hasMessageContaining("1001 bytes");
        assertThat(call(ECHO, bytes(1_000))).hasSize(1_000);
    }

    @Test
    void headersReachTheServer() {
        var headers = new Metadata();
        headers.put(WORD, "a".repeat(300));
        headers.put(BYTES, bytes(200));
        ClientCalls.blockingUnaryCall(
                ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                ECHO,
                CallOptions.DEFAULT,
                new byte[0]);
        assertThat(received.get().get(WORD)).isEqualTo("a".repeat(300));
        assertThat(received.get().get(BYTES)).isEqualTo(bytes(200));
    }

    @Test
    void aRefusalComesWithItsTextAndAllThatRidesAlong() {
        // Short values are sent literally, long ones are Huffman-coded, and very long ones span several frames.
        for (int length : new int[] {0, 10, 200, 600, 20_000}) {
            refusal = Status.FAILED_PRECONDITION.withDescription("é 100% " + "x".repeat(length));
            assertThatThrownBy(() -> call(REFUSE, bytes(length)))
                    .isInstanceOfSatisfying(StatusRuntimeException.class, refused -> {
                        assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
                        assertThat(refused.getStatus().getDescription()).isEqualTo(refusal.getDescription());
                        var trailers = Objects.requireNonNull(refused.getTrailers());
                        assertThat(trailers.get(BYTES)).isEqualTo(bytes(length));
                        assertThat(trailers.get(WORD)).isEqualTo("refused");
                    });
        }
    }

    @Test
    void moreBesideTheResponseThanThereIsRoomForIsAnError() {
        refusal = Status.ABORTED;
        channel = new LocalChannel(socket, ANSWER_BYTES, 4_000, this::streams);
        assertThatThrownBy(() -> call(REFUSE, bytes(5_000))).hasMessageContaining("exceeds 4000 bytes");
    }

    @Test
    void aCallThatTakesTooLongEnds() {
        var soon = CallOptions.DEFAULT.withDeadlineAfter(50, TimeUnit.MILLISECONDS);
        assertThatThrownBy(() -> call(WAIT, soon, new byte[0]))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        late -> assertThat(late.getStatus().getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED));
    }

    @Test
    void aCallerThatIsInterruptedWaitsNoLongerAndTheServerLearnsOfIt() throws InterruptedException {
        var failure = new AtomicReference<Throwable>();
        var caller = waiting(failure);
        caller.interrupt();
        caller.join();
        assertThat(Status.fromThrowable(failure.get()).getCode()).isEqualTo(Status.Code.CANCELLED);
        assertThat(cancelled.await(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aServerThatDisappearsIsUnavailable() throws InterruptedException {
        var failure = new AtomicReference<Throwable>();
        var caller = waiting(failure);
        server.shutdownNow();
        caller.join();
        assertThat(Status.fromThrowable(failure.get()).getCode())
                .isIn(Status.Code.UNAVAILABLE, Status.Code.CANCELLED, Status.Code.INTERNAL);
        server.awaitTermination(30, TimeUnit.SECONDS);
        assertThatThrownBy(() -> call(ECHO, new byte[0]))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        gone -> assertThat(gone.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));
    }

    @Test
    void anUnknownMethodIsReportedAsOne() {
        assertThatThrownBy(() -> call(method("None", MethodType.UNARY), new byte[0]))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        refused -> assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.UNIMPLEMENTED));
    }

    @Test
    void responsesOfManyMessagesComeInTheirOrder() {
        var counted = ClientCalls.blockingServerStreamingCall(channel, COUNT, CallOptions.DEFAULT, new byte[] {100});
        assertThat(counted)
                .toIterable()
                .extracting(message -> message.length)
                .containsExactlyElementsOf(IntStream.range(0, 100)
                        .map(LocalChannelTest::length)
                        .boxed()
                        .toList());
    }

    /** Simulates a user who reads a log through a pager. */
    @Test
    void theServerIsHeldUpWhileNothingWantsItsResponses() throws Exception {
        var call = ClientCalls.blockingV2ServerStreamingCall(channel, FLOOD, CallOptions.DEFAULT, new byte[0]);
        assertThat(call.read()).hasSize(FLOOD_BYTES);
        assertThat(heldUp.await(30, TimeUnit.SECONDS)).isTrue();
        // The server resumes when the client reads, well beyond the initial flow-control window.
        for (int read = 0; read < 300; read++) {
            assertThat(call.read()).hasSize(FLOOD_BYTES);
        }
        call.cancel("enough", null);
        assertThat(cancelled.await(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aClosedChannelEndsResponsesThatContinue() throws Exception {
        var call = ClientCalls.blockingV2ServerStreamingCall(channel, WAIT_LONG, CallOptions.DEFAULT, new byte[0]);
        assertThat(waiting.await(30, TimeUnit.SECONDS)).isTrue();
        channel.shutdownNow();
        assertThatThrownBy(call::read).isInstanceOf(StatusException.class).hasMessageContaining("is closed");
        assertThat(channel.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        assertThat(cancelled.await(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void queriesOfManyMessagesGoOverTheOtherChannel() throws Exception {
        var call = ClientCalls.blockingBidiStreamingCall(channel, TALK, CallOptions.DEFAULT);
        for (int length : new int[] {1, 2}) {
            assertThat(call.write(new byte[length])).isTrue();
            assertThat(call.read()).hasSize(length);
        }
        call.halfClose();
        assertThat(call.read()).isNull();
    }

    @Test
    void aClientThatQueriesVeryOftenGetsAConnectionThatStays() {
        var kept = new AtomicInteger();
        channel = new LocalChannel(socket, ANSWER_BYTES, METADATA_BYTES, () -> {
            kept.incrementAndGet();
            return streams();
        });
        byte[] word = {1};

        for (int call = 1; call <= LocalChannel.MAX_DIRECT_CALLS + 2; call++) {
            assertThat(ClientCalls.blockingUnaryCall(channel, ECHO, CallOptions.DEFAULT, word))
                    .isEqualTo(word);
            assertThat(kept).hasValue(call > LocalChannel.MAX_DIRECT_CALLS ? 1 : 0);
        }
    }
}
