package io.stackctl.cli.client.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a daemon that disconnects in the middle of a response stream. */
class TruncatedResponseTest {
    /** HTTP/2 frames: settings, headers with status 200, a one-byte message and a two-byte message. */
    private static final byte[] FRAMES = HexFormat.of()
            .parseHex("000000040000000000"
                    + "00000101040000000188"
                    + "00000d000000000001"
                    + "000000000107"
                    + "00000000020809");

    @TempDir
    private Path directory;

    private Path socket = Path.of("");
    private ServerSocketChannel daemon;

    @BeforeEach
    void listen() throws IOException {
        socket = directory.resolve("socket");
        daemon = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        daemon.bind(UnixDomainSocketAddress.of(socket));
    }

    @AfterEach
    void close() throws IOException {
        daemon.close();
    }

    private BlockingClientCall<byte[], byte[]> responded(BytesMarshaller bytes) throws IOException {
        var method = MethodDescriptor.newBuilder(bytes, bytes)
                .setFullMethodName("test.Test/Answers")
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .build();
        var channel = new LocalChannel(socket, 1_000, 1_000, () -> {
            throw new AssertionError("this call must not need the fallback channel");
        });
        var call = ClientCalls.blockingV2ServerStreamingCall(channel, method, CallOptions.DEFAULT, new byte[1]);
        try (var caller = daemon.accept()) {
            // The request arrives in a single read.
            assertThat(caller.read(ByteBuffer.allocate(10_000))).isPositive();
            assertThat(caller.write(ByteBuffer.wrap(FRAMES))).isEqualTo(FRAMES.length);
        }
        return call;
    }

    @Test
    void whatCameBeforeIsStillHandedOn() throws Exception {
        var call = responded(new BytesMarshaller());
        assertThat(call.read()).containsExactly(7);
        assertThat(call.read()).containsExactly(8, 9);
        assertThatThrownBy(call::read)
                .isInstanceOfSatisfying(
                        StatusException.class,
                        gone -> assertThat(gone.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));
    }

    @Test
    void aFaultInReadingAResponseEndsTheCall() throws IOException {
        var call = responded(new BytesMarshaller() {
            @Override
            public byte[] parse(InputStream stream) {
                throw new IllegalStateException("a fault");
            }
        });
        assertThatThrownBy(call::read).isInstanceOf(StatusException.class).hasMessageContaining("a fault");
    }
}
