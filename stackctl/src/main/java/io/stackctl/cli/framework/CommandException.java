package io.stackctl.cli.framework;

import io.stackctl.plan.Hazard;
import java.io.Serial;
import java.util.List;

/** A command failure whose message is shown to the user. */
public final class CommandException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final ExitCode code;

    private final boolean colored;

    private final transient List<Hazard> hazards;

    public CommandException(ExitCode code, String message) {
        this(code, message, false, List.of());
    }

    private CommandException(ExitCode code, String message, boolean colored, List<Hazard> hazards) {
        super(message);
        this.hazards = List.copyOf(hazards);
        this.code = code;
        this.colored = colored;
    }

    /** A refusal that has these hazards. */
    CommandException(String message, List<Hazard> hazards) {
        this(ExitCode.HAZARD, message, false, hazards);
    }

    /** The hazards that were not accepted; empty for any other failure. */
    public List<Hazard> hazards() {
        return hazards;
    }

    /** An error whose message may contain the CLI's own color sequences. */
    public static CommandException coloredError(String message) {
        return new CommandException(ExitCode.ERROR, message, true, List.of());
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
