package io.stackctl.node.docker.exec;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.node.docker.http.EngineStream;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Streams a container process's input and output over a hijacked engine connection. */
final class EngineProcessStream implements ContainerCommand {
    private static final int STDERR = 2;

    private final EngineHttp http;
    private final Partner partner;
    private final boolean terminal;
    private final EngineStream stream;
    /** The bytes remaining in the current frame. */
    private int left;

    private boolean stderr;
    private volatile boolean closed;

    /** The process at the other end of the stream. */
    interface Partner {
        /** Returns the resize request, without the size parameters. */
        EngineCall resizing();

        /** {@code exitCode} is 0 while the process runs. */
        record State(boolean running, int exitCode, Optional<MainProcess> process) {}

        State state() throws RuntimeFailure;

        /** Whether the end of input is forwarded to the process. */
        boolean supportsHalfClose();
    }

    /** With {@code terminal}, stdout and stderr are one stream without frames. */
    EngineProcessStream(EngineHttp http, Partner partner, boolean terminal, EngineStream stream) {
        this.http = http;
        this.partner = partner;
        this.terminal = terminal;
        this.stream = stream;
    }

    @Override
    public Optional<Output> next() throws RuntimeFailure {
        try {
            while (!terminal && left == 0) {
                int kind = stream.read();
                if (kind < 0) {
                    return Optional.empty();
                }
                stderr = kind == STDERR;
                left = length();
            }
            var bytes = stream.read(terminal ? EngineLimits.STREAM_BYTES : left);
            left -= terminal ? 0 : bytes.length;
            return bytes.length == 0 ? Optional.empty() : Optional.of(new Output(stderr, Bytes.of(bytes)));
        } catch (IOException failure) {
            if (closed) {
                return Optional.empty();
            }
            throw http.lost(failure);
        }
    }

    /** Reads the rest of a frame header: three padding bytes and a four-byte length. */
    private int length() throws IOException {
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
        try {
            stream.write(input);
        } catch (IOException ended) {
            // The process has exited or closed its input. Its remaining output is still delivered.
        }
    }

    @Override
    public void endInput() {
        if (!partner.supportsHalfClose()) {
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
            var _ = http.call(partner.resizing()
                    .with("h", Integer.toString(size.rows()))
                    .with("w", Integer.toString(size.columns())));
        } catch (RuntimeFailure ended) {
            if (ended.kind() == RuntimeFailure.Kind.UNREACHABLE) {
                throw ended;
            }
        }
    }

    /** Polls, because the engine may close the stream shortly before it knows the exit code. */
    @Override
    public int exitCode() throws RuntimeFailure, InterruptedException {
        long end = System.nanoTime() + EngineLimits.EXIT_CODE.toNanos();
        while (true) {
            var state = partner.state();
            if (!state.running()) {
                return state.exitCode();
            }
            if (System.nanoTime() - end > 0) {
                throw new RuntimeFailure(
                        RuntimeFailure.Kind.BROKEN, "the process closed its output but is still running");
            }
            TimeUnit.NANOSECONDS.sleep(EngineLimits.EXIT_CODE_POLL.toNanos());
        }
    }

    @Override
    public Optional<MainProcess> process() throws RuntimeFailure {
        return partner.state().process();
    }

    @Override
    public void close() {
        closed = true;
        stream.close();
    }
}
