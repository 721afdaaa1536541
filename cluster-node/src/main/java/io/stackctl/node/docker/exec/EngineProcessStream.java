package io.stackctl.node.docker.exec;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.node.docker.http.EngineStream;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.net.SocketException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Streams a container process's input and output over a hijacked engine connection. */
final class EngineProcessStream implements ContainerCommand {
    private static final int STDERR = 2;

    private final EngineHttp http;
    private final RemoteProcess remote;
    private final boolean terminal;
    private final EngineStream stream;
    /** The bytes remaining in the current frame. */
    private int remaining;

    private boolean stderr;
    private volatile boolean closed;
    private volatile boolean inputWritten;

    /** The process at the other end of the stream. */
    interface RemoteProcess {
        /** Returns the resize request, without the size parameters. */
        EngineCall resizeCall();

        /** {@code exitCode} is 0 while the process runs. */
        record State(boolean running, int exitCode, Optional<MainProcess> process) {}

        State state() throws RuntimeFailure;

        /** Whether the end of input is forwarded to the process. */
        boolean supportsHalfClose();
    }

    /** With {@code terminal}, stdout and stderr are one stream without frames. */
    EngineProcessStream(EngineHttp http, RemoteProcess remote, boolean terminal, EngineStream stream) {
        this.http = http;
        this.remote = remote;
        this.terminal = terminal;
        this.stream = stream;
    }

    @Override
    public Optional<Output> next() throws RuntimeFailure {
        try {
            while (!terminal && remaining == 0) {
                int kind = readFrameKind();
                if (kind < 0) {
                    return Optional.empty();
                }
                stderr = kind == STDERR;
                remaining = readFrameLength();
            }
            var bytes = stream.read(terminal ? EngineLimits.STREAM_BYTES : remaining);
            if (bytes.length == 0 && !terminal) {
                throw new IOException("the engine's output ended in the middle of a frame");
            }
            remaining -= terminal ? 0 : bytes.length;
            return bytes.length == 0 ? Optional.empty() : Optional.of(new Output(stderr, Bytes.of(bytes)));
        } catch (IOException failure) {
            if (closed) {
                return Optional.empty();
            }
            throw http.connectionLost(failure);
        }
    }

    /**
     * If the process exits without reading all input, a Unix socket reports a reset after the last output. {@link #exitCode}
     * tells that from the loss of the engine.
     */
    private int readFrameKind() throws IOException {
        try {
            return stream.read();
        } catch (SocketException reset) {
            if (inputWritten && "unix".equals(http.address().getScheme())) {
                return -1;
            }
            throw reset;
        }
    }

    /** Reads the rest of a frame header: three padding bytes and a four-byte length. */
    private int readFrameLength() throws IOException {
        long length = 0;
        for (int i = 0; i < 7; i++) {
            int next = stream.read();
            if (next < 0) {
                throw new IOException("the engine's output ended in the middle of a frame");
            }
            length = i < 3 ? 0 : length << 8 | next;
        }
        if (length > Integer.MAX_VALUE) {
            throw new IOException("the engine sent an oversized frame of " + length + " bytes");
        }
        return (int) length;
    }

    @Override
    public void write(byte[] input) {
        inputWritten = true;
        try {
            stream.write(input);
        } catch (IOException ended) {
            // The process has exited or closed its input. Its remaining output is still delivered.
        }
    }

    @Override
    public void endInput() {
        if (!remote.supportsHalfClose()) {
            return;
        }
        try {
            stream.endOutput();
        } catch (IOException ended) {
            // The process has stopped reading.
        }
    }

    @Override
    public void resize(Size size) throws RuntimeFailure {
        try {
            var _ = http.call(remote.resizeCall()
                    .with("h", Integer.toString(size.rows()))
                    .with("w", Integer.toString(size.columns())));
        } catch (RuntimeFailure failure) {
            if (failure.kind() == RuntimeFailure.Kind.UNREACHABLE) {
                throw failure;
            }
        }
    }

    /** Polls, because the engine may close the stream shortly before it knows the exit code. */
    @Override
    public int exitCode() throws RuntimeFailure, InterruptedException {
        var deadline = Deadline.after(EngineLimits.EXIT_CODE_TIMEOUT);
        while (true) {
            var state = remote.state();
            if (!state.running()) {
                return state.exitCode();
            }
            if (deadline.hasExpired()) {
                throw new RuntimeFailure(
                        RuntimeFailure.Kind.BROKEN, "the process closed its output but is still running");
            }
            TimeUnit.NANOSECONDS.sleep(EngineLimits.PROCESS_POLL_INTERVAL.toNanos());
        }
    }

    @Override
    public Optional<MainProcess> process() throws RuntimeFailure {
        return remote.state().process();
    }

    @Override
    public void close() {
        closed = true;
        stream.close();
    }
}
