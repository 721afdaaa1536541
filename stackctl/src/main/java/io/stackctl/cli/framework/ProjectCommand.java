package io.stackctl.cli.framework;

import java.util.Optional;

/**
 * A top-level command whose argument defaults to the stack of the Compose project in the working directory. As a
 * subcommand of {@code stack} or {@code service}, the argument stays required, as in Docker.
 */
public interface ProjectCommand {
    /** Called if the argument was omitted, to set it to the project's stack. Returns false if there is no project. */
    boolean defaultToProjectStack() throws CommandException;

    /** Returns a line to add to the usage error for too many arguments. */
    default Optional<String> extraArgumentHint() {
        return Optional.empty();
    }

    /** Returns a line to add to the usage error for a missing argument. */
    default Optional<String> missingArgumentHint() {
        return Optional.empty();
    }

    /** Returns the help text that describes the argument's default value. */
    default String argumentDefaultHelp() {
        return "the stack of the Compose project in this directory";
    }
}
