package io.stackctl.cli.swarm;

import io.stackctl.cli.client.Limits;
import io.stackctl.cli.command.FileErrors;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * What a daemon wrote that was just started.
 *
 * @param from where that begins in the file
 */
record DaemonLog(Path file, long from) {
    /** With what the daemon tells its operator why it ends. */
    private static final String WORD = "stackd: ";

    /** Why it does not run, for the end of a sentence: the line that says it, or else the last lines without traces of our code. */
    String cause() {
        var lines = lines();
        var word = lines.stream().filter(line -> line.startsWith(WORD)).reduce((_, last) -> last);
        if (word.isPresent()) {
            return ": " + word.get().substring(WORD.length()) + " (the whole log is " + file + ")";
        }
        return "; the end of " + file + ":\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - Limits.DAEMON_LOG_LINES), lines.size()));
    }

    private List<String> lines() {
        try (var log = new RandomAccessFile(file.toFile(), "r")) {
            // A daemon that starts with a large log rotates it.
            long start = log.length() < from ? 0 : from;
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
