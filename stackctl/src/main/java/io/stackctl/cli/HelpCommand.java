package io.stackctl.cli;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Help;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl help}. */
@Command(
        description = "Show help for a command",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl help deploy", "  stackctl help secret create"})
final class HelpCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "Command name, followed by any subcommand names")
    private List<String> commandPath = new ArrayList<>();

    HelpCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws CommandException {
        var line = CommandTree.build(context, commandPath.toArray(String[]::new));
        for (String name : commandPath) {
            var next = line.getSubcommands().get(name);
            if (next == null) {
                throw CommandException.error("unknown command: stackctl " + String.join(" ", commandPath));
            }
            line = next;
        }
        Help.print(context, line);
        return ExitCode.SUCCESS.number();
    }
}
