package io.stackctl.cli.framework;

import io.stackctl.cli.client.RemoteCommand.Size;

/** The terminal's width, refreshed periodically because the window can be resized. */
public final class TerminalWidth {
    /** The width of output that goes to a pipe or a file, or to a terminal of unknown size. */
    public static final int DEFAULT_WIDTH = 80;

    private int columns = DEFAULT_WIDTH;
    private long queriedAt = System.nanoTime() - Limits.WIDTH_REFRESH_INTERVAL.toNanos();

    /** Returns the width to wrap stdout to. On a terminal, {@code COLUMNS} overrides the window's size. */
    public static int ofOutput(CommandContext context) {
        if (!context.terminal().outIsTerminal()) {
            return DEFAULT_WIDTH;
        }
        var columns = context.environment().getOrDefault("COLUMNS", "");
        return columns.matches("[1-9]\\d{0,3}") ? Integer.parseInt(columns) : query();
    }

    public int columns() {
        if (System.nanoTime() - queriedAt >= Limits.WIDTH_REFRESH_INTERVAL.toNanos()) {
            columns = query();
            queriedAt = System.nanoTime();
        }
        return columns;
    }

    /** Falls back to the default width if there is no terminal. */
    private static int query() {
        return RawTerminal.size().map(Size::columns).orElse(DEFAULT_WIDTH);
    }
}
