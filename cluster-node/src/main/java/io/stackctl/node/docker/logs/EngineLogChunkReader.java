package io.stackctl.node.docker.logs;

import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.limits.LogLimits;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Parses the engine's log stream into chunks. Each chunk is framed with its stream and length, unless the container has
 * a TTY. In both formats a chunk starts with a timestamp.
 */
final class EngineLogChunkReader {
    private static final int STDERR = 2;
    /** The stream number of the engine's own errors. */
    private static final int SYSTEM_ERROR = 3;

    private final DataInputStream input;
    private final boolean terminal;
    private final boolean details;
    /** Whether a line is incomplete. Used only with a TTY, which has a single stream. */
    private boolean inLine;

    EngineLogChunkReader(InputStream input, boolean terminal, boolean details) {
        this.input = new DataInputStream(new BufferedInputStream(input));
        this.terminal = terminal;
        this.details = details;
    }

    /**
     * Waits for the next chunk; empty at the end.
     *
     * @throws RuntimeFailure with the engine's message if it cannot read the rest of the log
     */
    Optional<EngineLogChunk> next() throws IOException, RuntimeFailure {
        try {
            return terminal ? readRaw() : readFramed();
        } catch (EOFException _) {
            return Optional.empty();
        }
    }

    /** The eight-byte header holds the stream number, three padding bytes and the length. */
    private Optional<EngineLogChunk> readFramed() throws IOException, RuntimeFailure {
        int stream = input.readUnsignedByte();
        input.skipNBytes(3);
        int length = input.readInt();
        if (length < 0 || length > LogLimits.MAX_FRAME_BYTES) {
            throw new IOException(
                    "the engine sent an oversized log frame of " + Integer.toUnsignedString(length) + " bytes");
        }
        var bytes = new byte[length];
        input.readFully(bytes);
        if (stream == SYSTEM_ERROR) {
            throw engineError(bytes);
        }
        return Optional.of(EngineLogChunk.parse(bytes, stream == STDERR, details));
    }

    private Optional<EngineLogChunk> readRaw() throws IOException, RuntimeFailure {
        var bytes = new ByteArrayOutputStream();
        int fullSize = EngineLogChunk.TIMESTAMP_LENGTH + EngineLogChunk.FULL_CHUNK_BYTES;
        boolean inAttributes = false;
        int next = input.read();
        while (next >= 0) {
            bytes.write(next);
            if (inAttributes) {
                fullSize++;
                inAttributes = next != ' ' && fullSize < LogLimits.MAX_FRAME_BYTES;
            } else if (details && bytes.size() == EngineLogChunk.TIMESTAMP_LENGTH) {
                inAttributes = EngineLogChunk.parse(bytes.toByteArray(), false, false)
                        .nanos()
                        .isPresent();
            }
            if (next == '\n' || bytes.size() == fullSize) {
                break;
            }
            next = input.read();
        }
        if (bytes.size() == 0) {
            return Optional.empty();
        }
        var chunk = EngineLogChunk.parse(bytes.toByteArray(), false, details);
        // Text without a timestamp is an error from the engine, unless it continues a line: some log drivers have
        // larger buffers, so a long line continues without another timestamp.
        if (chunk.nanos().isEmpty() && !inLine) {
            throw engineError(bytes.toByteArray());
        }
        inLine = !chunk.endsLine();
        return Optional.of(chunk);
    }

    private static RuntimeFailure engineError(byte[] bytes) {
        int length = Math.min(bytes.length, EngineLimits.MAX_ERROR_BYTES);
        return new RuntimeFailure(Kind.BROKEN, new String(bytes, 0, length, StandardCharsets.UTF_8).strip());
    }
}
