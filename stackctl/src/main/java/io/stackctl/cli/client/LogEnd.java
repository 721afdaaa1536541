package io.stackctl.cli.client;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.wire.retry.Deadline;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads enough of the end of a task's log to include the error above a long stack trace. */
public final class LogEnd {
    /** A Java trace has up to 1,024 frames. */
    private static final int MAX_LINES = 2_000;

    /** The number of lines to read if the log arrives too slowly for {@link #MAX_LINES}. */
    private static final int SLOW_LOG_LINES = 10;

    private static final int MAX_LINE_BYTES = 4_000;

    private final ClusterClient client;
    private final Duration timeout;

    /** {@code timeout} applies to each request, of which a slow log needs two. */
    public LogEnd(ClusterClient client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
    }

    public List<String> read(String task, Consumer<String> warnings) throws ClusterException, InterruptedException {
        var deadline = Deadline.after(timeout);
        List<String> lines = read(task, MAX_LINES, deadline, warnings);
        // The oldest lines arrive first, so an unfinished read lacks the ones that matter.
        boolean unfinished = deadline.hasExpired() && !lines.isEmpty();
        return unfinished ? read(task, SLOW_LOG_LINES, Deadline.after(timeout), warnings) : lines;
    }

    private List<String> read(String task, long count, Deadline deadline, Consumer<String> warnings)
            throws ClusterException, InterruptedException {
        var request =
                new Requests.Logs("", List.of(task), false, Optional.empty(), Optional.empty(), Optional.of(count));
        var lines = new ArrayList<String>();
        try (var feed = client.logs(request, warnings)) {
            while (lines.size() < count) {
                var line = feed.next(deadline.remaining());
                if (line.isEmpty()) {
                    break;
                }
                lines.add(shortened(line.get().text().toArray()));
            }
        }
        return lines;
    }

    private static String shortened(byte[] line) {
        var text = new String(line, 0, Math.min(line.length, MAX_LINE_BYTES), StandardCharsets.UTF_8);
        return line.length > MAX_LINE_BYTES ? text + "..." : text;
    }
}
