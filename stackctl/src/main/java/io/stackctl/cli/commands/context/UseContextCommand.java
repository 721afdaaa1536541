package io.stackctl.cli.commands.context;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.GlobalOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl context use}. */
@Command(
        description = "Set the current context for subsequent commands",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl context use production", "  stackctl context use default"})
public final class UseContextCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "CONTEXT", description = "Name of the context")
    private String name = "";

    public UseContextCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        context.contexts().use(name);
        context.printLine(name);
        context.printNotice("Current context is now \"" + name + "\"");
        for (var variable : new String[] {GlobalOptions.HOST_VARIABLE, GlobalOptions.CONTEXT_VARIABLE}) {
            if (!context.environment().getOrDefault(variable, "").isEmpty()) {
                context.printNotice("Warning: " + variable
                        + " environment variable overrides the active context. To use \"" + name + "\", unset it.");
            }
        }
        return ExitCode.SUCCESS.number();
    }
}
