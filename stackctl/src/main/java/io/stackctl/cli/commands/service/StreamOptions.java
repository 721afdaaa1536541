package io.stackctl.cli.commands.service;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code exec} and {@code run} that connect stdin and a terminal. */
final class StreamOptions {
    @Option(
            names = {"-i", "--interactive"},
            description = "Forward stdin to the command; --interactive=false leaves it unread")
    private @Nullable Boolean interactive;

    @Option(
            names = {"-t", "--tty"},
            description = "Allocate a pseudo-TTY")
    private boolean tty;

    @Option(
            names = {"-T", "--no-tty", "--no-TTY"},
            description = "Do not allocate a pseudo-TTY (overrides -t), and forward stdin as Compose does")
    private boolean noTty;

    /** The kinds of command line, which differ in their defaults. */
    enum Form {
        EXEC,
        RUN,
        /** {@code run} with a service's name in the compose file. */
        PROJECT_RUN
    }

    boolean requestsTerminal() {
        return tty && !noTty;
    }

    boolean requestsInput() {
        return interactive != null && interactive;
    }

    ProcessStreams resolve(Terminal terminal, Form form) throws CommandException {
        InputSource source = InputSource.of(terminal);
        boolean input = interactive != null ? interactive : forwardsByDefault(source, form);
        if (input && requestsTerminal() && !terminal.inIsTerminal()) {
            throw CommandException.error("the input device is not a TTY: omit -t, or pass -T");
        }
        boolean atTerminal =
                input && source == InputSource.TERMINAL && terminal.outIsTerminal() && terminal.errIsTerminal();
        boolean allocate = requestsTerminal() || (form == Form.PROJECT_RUN && atTerminal && !noTty);
        // Scripts rely on Docker's form of exec to leave their own input alone.
        boolean intended = interactive != null || (form == Form.EXEC && !input && source == InputSource.SHARED_PIPE);
        return new ProcessStreams(terminal, source, input && source != InputSource.NONE, allocate, intended);
    }

    private boolean forwardsByDefault(InputSource source, Form form) {
        boolean compose = noTty || form == Form.PROJECT_RUN;
        return switch (source) {
            case NONE, BACKGROUND_TERMINAL, SHARED_FILE -> false;
            case TERMINAL, SHARED_PIPE -> compose;
            case FILE -> compose || form == Form.RUN;
            case PIPE -> compose || (form == Form.RUN && !tty);
        };
    }
}
