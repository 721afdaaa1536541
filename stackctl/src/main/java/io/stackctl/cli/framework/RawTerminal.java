package io.stackctl.cli.framework;

import io.stackctl.cli.client.RemoteCommand.Size;
import io.stackctl.wire.process.Program;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Puts the user's terminal in raw mode for a remote process: every key, including Ctrl-C, is forwarded immediately, and
 * local echo is off. The terminal is restored on close, or if the CLI is terminated.
 */
public final class RawTerminal implements AutoCloseable {
    private final String savedSettings;
    private final Interruption interruption;

    private RawTerminal(String savedSettings) {
        this.savedSettings = savedSettings;
        this.interruption = new Interruption(this::restore);
    }

    /** Returns empty if there is no terminal. */
    public static Optional<RawTerminal> enter() {
        var savedSettings = stty(Limits.TERMINAL_MODE_TIMEOUT, "-g");
        if (savedSettings.isEmpty()) {
            return Optional.empty();
        }
        var raw = new RawTerminal(savedSettings.get());
        if (stty(Limits.TERMINAL_MODE_TIMEOUT, "raw", "-echo").isEmpty()) {
            raw.close();
            return Optional.empty();
        }
        return Optional.of(raw);
    }

    /** Returns the rows and columns, or empty if they are unknown. */
    public static Optional<Size> size() {
        return stty(Limits.STTY_TIMEOUT, "size")
                .filter(size -> size.matches("[1-9]\\d{0,4} [1-9]\\d{0,4}"))
                .map(size -> size.split(" ", -1))
                .map(size -> new Size(Integer.parseInt(size[0]), Integer.parseInt(size[1])));
    }

    /** Runs the callback on a separate thread when the window is resized. */
    public static void onResize(Runnable callback) {
        var _ = SignalTrap.set("WINCH", callback);
    }

    private void restore() {
        var _ = stty(Limits.TERMINAL_MODE_TIMEOUT, savedSettings);
    }

    @Override
    public void close() {
        restore();
        interruption.close();
    }

    /** Returns the output of {@code stty}; empty if there is no terminal or no {@code stty}. */
    private static Optional<String> stty(Duration timeout, String... arguments) {
        var command = new ArrayList<>(List.of("stty"));
        command.addAll(List.of(arguments));
        try {
            var stty = new Program(command)
                    .input(Redirect.from(new File("/dev/tty")))
                    .run(timeout, 4096);
            return stty.code() == 0 ? Optional.of(stty.output().text().strip()) : Optional.empty();
        } catch (IOException | TimeoutException unavailable) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
