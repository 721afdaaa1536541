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
    static final String CUT = " [line too long, continued on the next line]";

    private final int longest;
    private final Unfinished stdout = new Unfinished();
    private final Unfinished stderr = new Unfinished();
    private final Deque<LogFrame> whole = new ArrayDeque<>();
    private long latest;

    private static final class Unfinished {
        private final ByteArrayOutputStream text = new ByteArrayOutputStream();
        private boolean started;
        private long nanos;
    }

    /** {@code longest} is the maximum line length in bytes; longer lines are split. */
    LogLines(int longest) {
        this.longest = longest;
    }

    void add(EngineLogChunk piece) {
        var line = piece.stderr() ? stderr : stdout;
        if (line.started && line.text.size() + piece.text().size() > longest) {
            line.text.writeBytes(CUT.getBytes(StandardCharsets.UTF_8));
            finish(line);
        } else if (!line.started) {
            latest = piece.nanos().orElse(latest);
            line.nanos = latest;
        }
        line.started = true;
        line.text.writeBytes(piece.text().toArray());
        if (piece.ends()) {
            finish(line);
        }
    }

    private void finish(Unfinished line) {
        byte[] text = line.text.toByteArray();
        int end = text.length;
        while (end > 0 && (text[end - 1] == '\n' || text[end - 1] == '\r')) {
            end--;
        }
        whole.add(new LogFrame(line.nanos, line.equals(stderr), Bytes.of(Arrays.copyOf(text, end))));
        line.text.reset();
        line.started = false;
    }

    /** Signals the end of the input, and flushes incomplete lines. */
    void end() {
        List.of(stdout, stderr).stream().filter(line -> line.started).forEach(this::finish);
    }

    /** Returns the next complete line. */
    Optional<LogFrame> next() {
        return Optional.ofNullable(whole.poll());
    }
}
