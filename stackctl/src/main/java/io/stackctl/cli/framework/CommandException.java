package io.stackctl.cli.framework;

import java.io.Serial;

/** A command failure whose message is shown to the user. */
public final class CommandException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final ExitCode code;

    private final boolean colored;

    CommandException(ExitCode code, String message) {
        this(code, message, false);
    }

    private CommandException(ExitCode code, String message, boolean colored) {
        super(message);
        this.code = code;
        this.colored = colored;
    }

    /** An error whose message may contain the CLI's own color sequences. */
    public static CommandException coloredError(String message) {
        return new CommandException(ExitCode.ERROR, message, true);
    }

    public boolean colored() {
        return colored;
    }

    public static CommandException error(String message) {
        return new CommandException(ExitCode.ERROR, message);
    }

    public ExitCode code() {
        return code;
    }
}
