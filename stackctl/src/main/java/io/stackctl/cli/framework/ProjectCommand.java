package io.stackctl.cli.framework;

/**
 * A top-level command whose argument defaults to the stack of the Compose project in the working directory. As a
 * subcommand of {@code stack} or {@code service}, the argument stays required, as in Docker.
 */
public interface ProjectCommand {
    /** Called before the command runs without its argument. Returns false if there is no project. */
    boolean useProject() throws CommandException;

    /** Describes the default in the help. */
    default String defaultText() {
        return "the stack of the Compose project in this directory";
    }
}
