package io.stackctl.cli.commands.service;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import java.util.List;

/** Parses the command that follows the target (a service, task or image) of {@code exec} and {@code run}. */
final class ContainerArguments {
    private static final String END_OF_OPTIONS = "--";

    private ContainerArguments() {}

    /** Removes a leading {@code --}. The option parser leaves it in place, because it stops at the target. */
    static List<String> withoutSeparator(List<String> arguments) {
        boolean separated = !arguments.isEmpty() && arguments.getFirst().equals(END_OF_OPTIONS);
        return separated ? arguments.subList(1, arguments.size()) : arguments;
    }

    /**
     * Returns the command for {@code exec}. It runs without an entrypoint, so the first argument must name a program.
     */
    static List<String> program(CommandContext context, List<String> arguments) throws CommandException {
        var command = withoutSeparator(arguments);
        if (command.isEmpty()) {
            throw CommandException.error(
                    "no command after --: use " + context.typedCommand().text());
        }
        if (command.size() == arguments.size() && command.getFirst().startsWith("-")) {
            throw CommandException.error("options must come before the service or task: use "
                    + context.typedCommand().withFlag("OPTIONS").text());
        }
        return command;
    }
}
