package io.stackctl.node.docker.logs;

import io.stackctl.cluster.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * One chunk of a container's log: a line, or part of a line that exceeds the engine's buffer. All chunks of a line have
 * the timestamp of the first.
 *
 * @param nanos nanoseconds since the epoch; absent for text that the container did not write
 * @param endsLine whether this chunk ends the line
 */
record EngineLogChunk(OptionalLong nanos, boolean stderr, Bytes text, boolean endsLine) {
    /**
     * The engine's buffer size. A shorter chunk ends a line even without a line feed. That happens at the end of the
     * output and, with the {@code local} log driver of engine 20.10, at the end of each long line.
     */
    static final int FULL_CHUNK_BYTES = 16 << 10;

    /** The length of a timestamp and the following space. The engine always writes nine fractional digits. */
    static final int TIMESTAMP_LENGTH = "2006-01-02T15:04:05.000000000Z ".length();

    /** {@code bytes} holds a timestamp, a space and the text. */
    static EngineLogChunk parse(byte[] bytes, boolean stderr) {
        int start = 0;
        while (start < bytes.length && bytes[start] != ' ' && bytes[start] != '\n') {
            start++;
        }
        var nanos = nanos(new String(bytes, 0, Math.min(start, TIMESTAMP_LENGTH), StandardCharsets.US_ASCII));
        start = nanos.isPresent() ? Math.min(start + 1, bytes.length) : 0;
        boolean endsLine = bytes.length - start < FULL_CHUNK_BYTES || bytes[bytes.length - 1] == '\n';
        return new EngineLogChunk(nanos, stderr, Bytes.of(Arrays.copyOfRange(bytes, start, bytes.length)), endsLine);
    }

    private static OptionalLong nanos(String text) {
        try {
            var time = Instant.parse(text);
            return OptionalLong.of(time.getEpochSecond() * 1_000_000_000L + time.getNano());
        } catch (DateTimeException _) {
            return OptionalLong.empty();
        }
    }
}
