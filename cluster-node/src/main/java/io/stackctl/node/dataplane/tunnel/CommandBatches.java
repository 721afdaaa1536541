package io.stackctl.node.dataplane.tunnel;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs {@code ip} or {@code bridge} commands in batches. */
final class CommandBatches {
    /** Captures the number of a failed command, counted over all commands that the process has received. */
    private static final Pattern FAILED = Pattern.compile("Command failed -:(\\d{1,9})");

    /** Longer lists are split, so that each batch completes well within the timeout. */
    private static final int MAX_BATCH_SIZE = 1000;

    private final Coprocess process;
    private final InterfaceIndexes interfaces;

    /**
     * {@code program} is the command line. {@code timeout} applies to one batch, and the process is stopped after
     * {@code idleTimeout} without one.
     */
    CommandBatches(List<String> program, Duration timeout, Duration idleTimeout, InterfaceIndexes interfaces) {
        this.interfaces = interfaces;
        this.process = new Coprocess(
                Stream.concat(program.stream(), Stream.of("-force", "-batch", "-"))
                        .toList(),
                timeout,
                idleTimeout);
    }

    /** A failed command and the program's error message. */
    record Failure(String command, String text) {}

    /**
     * Runs every command. A failed command does not affect the others.
     *
     * @throws IOException if the program is missing, exits or hangs; it is then unknown which commands ran
     */
    synchronized List<Failure> run(List<String> commands) throws IOException {
        var failures = new ArrayList<Failure>();
        for (int from = 0; from < commands.size(); from += MAX_BATCH_SIZE) {
            var batch = commands.subList(from, Math.min(commands.size(), from + MAX_BATCH_SIZE));
            if (!interfaces.areCurrentFor(batch)) {
                // The process caches interface indexes and would use stale ones.
                process.stop();
            }
            failures.addAll(failures(batch, process.execute(batch)));
        }
        return failures;
    }

    /** Gives the next batch a new process, in case stale cached data in the current process caused a failure. */
    void restart() {
        process.stop();
    }

    private static List<Failure> failures(List<String> commands, List<String> output) throws IOException {
        var failures = new ArrayList<Failure>();
        var messageLines = new ArrayList<String>();
        int end = number(output.getLast());
        for (var line : output) {
            int number = number(line);
            if (number == 0) {
                messageLines.add(line);
            } else {
                int index = commands.size() - (end - number);
                if (index >= 0 && index < commands.size()) {
                    failures.add(new Failure(commands.get(index), String.join("\n", messageLines)));
                }
                messageLines.clear();
            }
        }
        return failures;
    }

    /** Returns the number of the failed command that the line reports, or 0 for other lines. */
    private static int number(String line) {
        var failed = FAILED.matcher(line);
        return failed.matches() ? Integer.parseInt(failed.group(1)) : 0;
    }
}
