package io.stackctl.cli.framework;

import io.stackctl.template.TerminalText;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A command's standard streams. stdout carries data; stderr carries progress and warnings.
 *
 * @param inIsTerminal whether stdin is a terminal
 * @param outIsTerminal whether stdout is a terminal
 * @param errIsTerminal whether stderr is a terminal
 */
public record Terminal(
        PrintStream out,
        PrintStream err,
        InputStream in,
        boolean inIsTerminal,
        boolean outIsTerminal,
        boolean errIsTerminal) {
    private static final int BUFFER_SIZE = 16 << 10;

    public Terminal {
        out = escaping(out);
        err = escaping(err);
    }

    /** Creates streams whose stdin is not a terminal. */
    public Terminal(PrintStream out, PrintStream err, InputStream in, boolean outIsTerminal, boolean errIsTerminal) {
        this(out, err, in, false, outIsTerminal, errIsTerminal);
    }

    private static PrintStream escaping(PrintStream stream) {
        return stream instanceof EscapingPrintStream ? stream : new EscapingPrintStream(stream, TerminalText::escape);
    }

    /** Returns the same streams with a different escaping rule for stdout. */
    Terminal withOutEscape(UnaryOperator<String> escape) {
        return new Terminal(new EscapingPrintStream(out, escape), err, in, inIsTerminal, outIsTerminal, errIsTerminal);
    }

    /** Returns the streams of this process. stdout is buffered, so call {@link #flush} before exiting. */
    static Terminal ofProcess() {
        return new Terminal(
                new PrintStream(
                        new java.io.BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER_SIZE),
                        false,
                        StandardCharsets.UTF_8),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8),
                new FileInputStream(FileDescriptor.in),
                TerminalDetection.isTerminal(0),
                TerminalDetection.isTerminal(1),
                TerminalDetection.isTerminal(2));
    }

    /** Prompts for input without echo; empty if there is no terminal. */
    public Optional<String> readPassword(String prompt) {
        var console = inIsTerminal() ? System.console() : null;
        if (console == null || !console.isTerminal()) {
            return Optional.empty();
        }
        var typed = console.readPassword("%s", prompt);
        return typed == null ? Optional.empty() : Optional.of(new String(typed));
    }

    /** Whether to color stderr. {@code auto} depends on the terminal, NO_COLOR and TERM. */
    boolean color(ColorChoice choice, Map<String, String> environment) {
        return switch (choice) {
            case ALWAYS -> true;
            case NEVER -> false;
            case AUTO ->
                errIsTerminal
                        && environment.getOrDefault("NO_COLOR", "").isEmpty()
                        && !environment.getOrDefault("TERM", "dumb").equals("dumb");
        };
    }

    public void flush() {
        out.flush();
        err.flush();
    }
}
