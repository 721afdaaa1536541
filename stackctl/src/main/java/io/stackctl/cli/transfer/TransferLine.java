package io.stackctl.cli.transfer;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.output.LiveArea;
import io.stackctl.text.ByteSizes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reports on stderr how many bytes have been copied: one updating line on a terminal, otherwise a line every few
 * seconds.
 */
public final class TransferLine implements AutoCloseable {
    private static final Duration LIVE_INTERVAL = Duration.ofMillis(200);
    private static final Duration PLAIN_INTERVAL = Duration.ofSeconds(5);
    private static final int BAR_WIDTH = 20;

    private final CommandContext context;
    private final boolean quiet;
    private final boolean live;
    private final LiveArea area;
    private long startedAt = System.nanoTime();
    private long lastPrintedAt = startedAt;
    private Optional<String> pendingTitle = Optional.empty();

    public TransferLine(CommandContext context, boolean quiet) {
        this.context = context;
        this.quiet = quiet;
        this.area = LiveArea.of(context.terminal().err());
        this.live = context.terminal().errIsTerminal()
                && !context.environment().getOrDefault("TERM", "dumb").equals("dumb");
    }

    /** Prints the title of a step, and restarts the measurement of the transfer rate. */
    public void step(String text) {
        pendingTitle = Optional.empty();
        startedAt = System.nanoTime();
        lastPrintedAt = startedAt;
        if (!quiet) {
            printNotice(text);
        }
    }

    /** Like {@link #step}, but prints the title only once there is progress to show below it. */
    public void stepIfSlow(String text) {
        startedAt = System.nanoTime();
        lastPrintedAt = startedAt;
        pendingTitle = Optional.of(text);
    }

    /** {@code total} is 0 if unknown. */
    public void reportBytesCopied(long bytes, long total) {
        long now = System.nanoTime();
        if (quiet || now - lastPrintedAt < (live ? LIVE_INTERVAL : PLAIN_INTERVAL).toNanos()) {
            return;
        }
        lastPrintedAt = now;
        pendingTitle.ifPresent(this::printNotice);
        pendingTitle = Optional.empty();
        var line = text(bytes, total, now - startedAt, live);
        if (live) {
            area.draw(List.of(line), List.of());
        } else {
            context.printNotice(line);
        }
    }

    static String text(long bytes, long total, long nanos, boolean bar) {
        boolean hasTotal = total >= bytes && total > 0;
        int filled = hasTotal ? (int) (bytes * BAR_WIDTH / total) : 0;
        return "  " + (bar && hasTotal ? "[" + "=".repeat(filled) + " ".repeat(BAR_WIDTH - filled) + "] " : "")
                + ByteSizes.rounded(bytes, 1)
                + (hasTotal ? " of " + ByteSizes.rounded(total, 1) + " (" + bytes * 100 / total + "%)" : "")
                + ", " + ByteSizes.rounded((long) (bytes * 1e9 / nanos), 1) + "/s";
    }

    /** Prints a line even if the progress is suppressed. */
    public void printNotice(String text) {
        context.printNotice(text);
    }

    @Override
    public void close() {
        area.end();
    }
}
