package io.stackctl.cli.framework;

import io.stackctl.cli.client.RemoteCommand.Size;
import io.stackctl.wire.retry.Deadline;

/** The terminal's width, refreshed periodically because the window can be resized. */
public final class TerminalWidth {
    /** The width of output that goes to a pipe or a file, or to a terminal of unknown size. */
    public static final int DEFAULT_WIDTH = 80;

    private int columns = DEFAULT_WIDTH;
    private Deadline nextQuery = Deadline.expired();

    /** Returns the width to wrap stdout to. On a terminal, {@code COLUMNS} overrides the window's size. */
    public static int ofOutput(CommandContext context) {
        if (!context.terminal().outIsTerminal()) {
            return DEFAULT_WIDTH;
        }
        var columns = context.environment().getOrDefault("COLUMNS", "");
        return columns.matches("[1-9]\\d{0,3}") ? Integer.parseInt(columns) : query();
    }

    public int columns() {
        if (nextQuery.hasExpired()) {
            columns = query();
            nextQuery = Deadline.after(Limits.WIDTH_REFRESH_INTERVAL);
        }
        return columns;
    }

    /** Falls back to the default width if there is no terminal. */
    private static int query() {
        return RawTerminal.size().map(Size::columns).orElse(DEFAULT_WIDTH);
    }
}
