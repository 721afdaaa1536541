package io.stackctl.spec;

import java.util.List;
import java.util.Optional;

/**
 * The process of a container. Empty lists and absent values keep the image's defaults.
 *
 * @param entrypoint replaces the image's entrypoint
 * @param arguments replaces the image's command
 * @param environment {@code NAME=value}, or just {@code NAME} to unset the variable; sorted
 * @param init whether to run an init process as PID 1; absent for the engine's default
 */
public record Command(
        List<String> entrypoint,
        List<String> arguments,
        List<String> environment,
        Optional<String> workingDirectory,
        Optional<String> user,
        List<String> groups,
        boolean tty,
        boolean openStdin,
        Optional<Boolean> init,
        Hooks hooks) {
    public static final Command OF_IMAGE = new Command(
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            false,
            false,
            Optional.empty());

    public Command {
        entrypoint = List.copyOf(entrypoint);
        arguments = List.copyOf(arguments);
        environment = List.copyOf(environment);
        groups = List.copyOf(groups);
    }

    /** Creates a command without hooks. */
    public Command(
            List<String> entrypoint,
            List<String> arguments,
            List<String> environment,
            Optional<String> workingDirectory,
            Optional<String> user,
            List<String> groups,
            boolean tty,
            boolean openStdin,
            Optional<Boolean> init) {
        this(entrypoint, arguments, environment, workingDirectory, user, groups, tty, openStdin, init, Hooks.NONE);
    }

    public Command withEnvironment(List<String> other) {
        return new Command(entrypoint, arguments, other, workingDirectory, user, groups, tty, openStdin, init, hooks);
    }

    /** Shows only the number of environment variables, because their values may be passwords. */
    @Override
    public String toString() {
        return "Command[" + entrypoint + " " + arguments + ", " + environment.size() + " variables]";
    }
}
