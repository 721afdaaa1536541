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
record EngineLogChunk(OptionalLong nanos, boolean stderr, String attributes, Bytes text, boolean endsLine) {
    /**
     * The engine's buffer size. A shorter chunk ends a line even without a line feed. That happens at the end of the
     * output and, with the {@code local} log driver of engine 20.10, at the end of each long line.
     */
    static final int FULL_CHUNK_BYTES = 16 << 10;

    /** The length of a timestamp and the following space. The engine always writes nine fractional digits. */
    static final int TIMESTAMP_LENGTH = "2006-01-02T15:04:05.000000000Z ".length();

    /** {@code bytes} holds a timestamp, the attributes if {@code details} is set, and the text, separated by spaces. */
    static EngineLogChunk parse(byte[] bytes, boolean stderr, boolean details) {
        int start = endOfField(bytes, 0);
        var nanos = nanos(new String(bytes, 0, Math.min(start, TIMESTAMP_LENGTH), StandardCharsets.US_ASCII));
        start = nanos.isPresent() ? Math.min(start + 1, bytes.length) : 0;
        var attributes = "";
        if (details && nanos.isPresent()) {
            int end = endOfField(bytes, start);
            attributes = new String(bytes, start, end - start, StandardCharsets.US_ASCII);
            start = Math.min(end + 1, bytes.length);
        }
        boolean endsLine = bytes.length - start < FULL_CHUNK_BYTES || bytes[bytes.length - 1] == '\n';
        return new EngineLogChunk(
                nanos, stderr, attributes, Bytes.of(Arrays.copyOfRange(bytes, start, bytes.length)), endsLine);
    }

    private static int endOfField(byte[] bytes, int start) {
        int end = start;
        while (end < bytes.length && bytes[end] != ' ' && bytes[end] != '\n') {
            end++;
        }
        return end;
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
