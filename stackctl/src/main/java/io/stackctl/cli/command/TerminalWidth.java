package io.stackctl.cli.command;

import io.stackctl.cli.client.RemoteCommand.Size;

/** The terminal's width, refreshed periodically because the window can be resized. */
public final class TerminalWidth {
    private static final int USUAL = 80;

    private int columns = USUAL;
    private long asked = System.nanoTime() - Limits.WIDTH_AGE.toNanos();

    public int columns() {
        if (System.nanoTime() - asked >= Limits.WIDTH_AGE.toNanos()) {
            columns = ask();
            asked = System.nanoTime();
        }
        return columns;
    }

    /** Falls back to the default width if there is no terminal. */
    private static int ask() {
        return RawTerminal.size().map(Size::columns).orElse(USUAL);
    }
}
