package io.stackctl.compose.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The process that a container runs, and how it is stopped.
 *
 * @param environment variables by name; an absent value unsets the variable
 */
public record Command(
        List<String> entrypoint,
        List<String> arguments,
        SortedMap<String, Optional<String>> environment,
        Optional<String> workingDirectory,
        Optional<String> user,
        List<String> groups,
        boolean tty,
        boolean openStdin,
        Optional<Boolean> init,
        Optional<String> stopSignal,
        Optional<Located<Duration>> stopGracePeriod) {
    public Command {
        entrypoint = List.copyOf(entrypoint);
        arguments = List.copyOf(arguments);
        groups = List.copyOf(groups);
    }

    /** Shows only variable names, because values may be secret. */
    @Override
    public String toString() {
        return "Command[" + entrypoint + " " + arguments + ", " + environment.keySet() + "]";
    }
}
