package io.stackctl.cli.volume;

import io.stackctl.cli.client.ClusterException;
import io.stackctl.cli.client.VolumeClient;
import io.stackctl.cli.command.CommandContext;
import io.stackctl.cli.listing.Sizes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Prints a transfer's progress to stderr: one updating line on a terminal, otherwise a line every few seconds. */
final class TransferProgress implements VolumeClient.Progress, AutoCloseable {
    private static final Duration LIVE = Duration.ofMillis(200);
    private static final Duration PLAIN = Duration.ofSeconds(5);
    private static final String CLEAR_LINE = "\r\u001b[K";

    private final CommandContext context;
    private final boolean quiet;
    private final boolean live;
    private final long size;
    private long began = System.nanoTime();
    private long shown = began;
    private boolean lineOpen;
    private boolean stepped;
    private boolean committed;

    /** {@code size}: the total if only the client knows it, otherwise 0. */
    TransferProgress(CommandContext context, boolean quiet, long size) {
        this.context = context;
        this.quiet = quiet;
        this.size = size;
        this.live = context.terminal().errIsTerminal()
                && !context.environment().getOrDefault("TERM", "dumb").equals("dumb");
    }

    @Override
    public void step(String text) {
        stepped = true;
        began = System.nanoTime();
        shown = began;
        if (!quiet) {
            tell(text);
        }
    }

    @Override
    public void warning(String text) {
        tell("warning: " + text);
    }

    @Override
    public void committed(String text) {
        committed = true;
        step(text);
    }

    @Override
    public void copied(long bytes, long expected) {
        long now = System.nanoTime();
        if (quiet || now - shown < (live ? LIVE : PLAIN).toNanos()) {
            return;
        }
        shown = now;
        long total = Math.max(expected, size);
        var line = "  " + Sizes.binary(bytes, 1)
                + (total >= bytes && total > 0
                        ? " of " + Sizes.binary(total, 1) + " (" + bytes * 100 / total + "%)"
                        : "")
                + ", " + Sizes.binary((long) (bytes * 1e9 / (now - began)), 1) + "/s";
        if (live) {
            write(CLEAR_LINE + line);
            lineOpen = true;
        } else {
            context.tell(line);
        }
    }

    /** Adds what a failure in the middle of an import or a move means for the data. */
    ClusterException explained(ClusterException failure, String volume) {
        if (!stepped || committed) {
            return failure;
        }
        return new ClusterException(
                failure.reason(),
                failure.getMessage()
                        + "\nThe transfer did not finish. The services restart within a minute with a complete"
                        + " copy; check it with: stackctl volume ls --filter name=" + volume,
                failure.details());
    }

    private void tell(String text) {
        close();
        context.tell(text);
    }

    private void write(String text) {
        context.terminal().err().writeBytes(text.getBytes(StandardCharsets.UTF_8));
        context.terminal().err().flush();
    }

    @Override
    public void close() {
        if (lineOpen) {
            write(CLEAR_LINE);
            lineOpen = false;
        }
    }
}
