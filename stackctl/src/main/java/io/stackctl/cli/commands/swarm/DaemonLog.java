package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cli.framework.FileErrors;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * The log output of a daemon that was just started.
 *
 * @param offset the offset in the file at which this daemon's output starts
 */
record DaemonLog(Path file, long offset) {
    /** The prefix of the line in which the daemon reports why it exits. */
    private static final String EXIT_PREFIX = "stackd: ";

    /**
     * Explains why the daemon is not running, as a suffix for an error message: the daemon's exit message, or else the
     * last log lines without stack traces.
     */
    String cause() {
        var lines = lines();
        var reason = lines.stream().filter(line -> line.startsWith(EXIT_PREFIX)).reduce((_, last) -> last);
        if (reason.isPresent()) {
            return ": " + reason.get().substring(EXIT_PREFIX.length()) + " (full log: " + file + ")";
        }
        return "; last lines of " + file + ":\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - Limits.DAEMON_LOG_LINES), lines.size()));
    }

    private List<String> lines() {
        try (var log = new RandomAccessFile(file.toFile(), "r")) {
            // The daemon rotates a large log at startup, so if the file has shrunk, read it from the beginning.
            long start = log.length() < offset ? 0 : offset;
            log.seek(Math.max(start, log.length() - Limits.DAEMON_LOG_BYTES));
            var bytes = new byte[(int) (log.length() - log.getFilePointer())];
            log.readFully(bytes);
            return new String(bytes, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.matches("\\s+at .*|\\s+\\.\\.\\. \\d+ more|Caused by: .*"))
                    .toList();
        } catch (IOException unreadable) {
            return List.of("(cannot be read: " + FileErrors.reason(unreadable) + ")");
        }
    }
}
