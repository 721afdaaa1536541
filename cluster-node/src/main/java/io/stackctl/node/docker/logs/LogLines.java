package io.stackctl.node.docker.logs;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.docker.ContainerRuntime.LogFrame;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Reassembles log lines from the engine's chunks. Stdout and stderr may each have an incomplete line. */
final class LogLines {
    /** Appended to a line that was split. */
    static final String SPLIT_MARKER = " [line too long, continued on the next line]";

    private final int maxLineBytes;
    private final PartialLine stdout = new PartialLine();
    private final PartialLine stderr = new PartialLine();
    private final Deque<LogFrame> completed = new ArrayDeque<>();
    private long latestNanos;

    private static final class PartialLine {
        private final ByteArrayOutputStream text = new ByteArrayOutputStream();
        private boolean started;
        private long nanos;
        private String attributes = "";
    }

    /** {@code maxLineBytes} is the maximum line length in bytes; longer lines are split. */
    LogLines(int maxLineBytes) {
        this.maxLineBytes = maxLineBytes;
    }

    void add(EngineLogChunk chunk) {
        var line = chunk.stderr() ? stderr : stdout;
        if (line.started && line.text.size() + chunk.text().size() > maxLineBytes) {
            line.text.writeBytes(SPLIT_MARKER.getBytes(StandardCharsets.UTF_8));
            finish(line);
        } else if (!line.started) {
            latestNanos = chunk.nanos().orElse(latestNanos);
            line.nanos = latestNanos;
            line.attributes = chunk.attributes();
        }
        line.started = true;
        line.text.writeBytes(chunk.text().toArray());
        if (chunk.endsLine()) {
            finish(line);
        }
    }

    private void finish(PartialLine line) {
        byte[] text = line.text.toByteArray();
        int end = text.length;
        while (end > 0 && (text[end - 1] == '\n' || text[end - 1] == '\r')) {
            end--;
        }
        boolean carriageReturn = end < text.length && text[end] == '\r';
        completed.add(new LogFrame(
                line.nanos, line.equals(stderr), Bytes.of(Arrays.copyOf(text, end)), line.attributes, carriageReturn));
        line.text.reset();
        line.started = false;
    }

    /** Signals the end of the input, and flushes incomplete lines. */
    void end() {
        List.of(stdout, stderr).stream().filter(line -> line.started).forEach(this::finish);
    }

    /** Returns the next complete line. */
    Optional<LogFrame> next() {
        return Optional.ofNullable(completed.poll());
    }
}
