package io.stackctl.node.dataplane.tunnel;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/*
 * nft reads a whole file before executing it, so a long-running process must use interactive mode, where each line is
 * one transaction. Some distributions build nft without that mode, or with one that echoes its input.
 */
/** Applies small nftables changes atomically through a long-running {@code nft} process. */
final class RulesetChanges {
    /** Interactive mode reads its input one character at a time, so a longer script is faster in a separate process. */
    private static final int MAX_SCRIPT_LENGTH = 8 << 10;

    /**
     * The number of lines in the error that ends each batch (see {@link Coprocess}): the message, the input line, and a
     * position marker.
     */
    private static final int END_MARKER_LINES = 3;

    private final Coprocess process;
    private boolean usable = true;
    private boolean probed;

    /**
     * {@code program} is the command line. {@code timeout} applies to one change, and the process is stopped after
     * {@code idleTimeout} without one.
     */
    RulesetChanges(List<String> program, Duration timeout, Duration idleTimeout) {
        this.process =
                new Coprocess(Stream.concat(program.stream(), Stream.of("-i")).toList(), timeout, idleTimeout);
    }

    /** Whether the long-running process can apply this change. Otherwise it needs a separate process. */
    synchronized boolean canApply(String statements) {
        if (usable && !probed) {
            probed = true;
            usable = runsWithoutEcho();
        }
        return usable && statements.length() <= MAX_SCRIPT_LENGTH;
    }

    private boolean runsWithoutEcho() {
        try {
            boolean noEcho = process.execute(List.of()).size() == END_MARKER_LINES;
            if (!noEcho) {
                process.stop();
            }
            return noEcho;
        } catch (IOException unsupported) {
            return false;
        }
    }

    /**
     * Applies the change, given one statement per line. Returns empty on success; otherwise returns the errors and
     * changes nothing.
     */
    List<String> apply(String statements) throws IOException {
        var output =
                process.execute(List.of(String.join("; ", statements.lines().toList())));
        return output.subList(0, output.size() - END_MARKER_LINES);
    }
}
