package io.stackctl.cli.commands.context;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.NamedContexts;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code stackctl context show}. */
@Command(
        description = "Print the name of the current context",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl context show"})
public final class ShowContextCommand implements Callable<Integer> {
    private final CommandContext context;

    public ShowContextCommand(CommandContext context) {
        this.context = context;
    }

    /** An explicit host overrides any context; like Docker, this then reports the default context. */
    static String currentName(CommandContext context) throws CommandException {
        var globals = context.globals();
        if (!globals.context.isEmpty()) {
            return globals.context;
        }
        var variable = context.environment().getOrDefault(GlobalOptions.CONTEXT_VARIABLE, "");
        if (globals.host.isEmpty() && !variable.isEmpty()) {
            return variable;
        }
        boolean hasExplicitHost = !globals.host.isEmpty()
                || !context.environment()
                        .getOrDefault(GlobalOptions.HOST_VARIABLE, "")
                        .isEmpty();
        return hasExplicitHost ? NamedContexts.DEFAULT : context.contexts().current();
    }

    @Override
    public Integer call() throws Exception {
        context.globals().refuseEmptySelection(context.environment());
        context.printLine(currentName(context));
        if (followsHostVariable()) {
            context.printNotice(
                    "Warning: " + GlobalOptions.HOST_VARIABLE
                            + " environment variable overrides the active context. Commands go to that host until you unset it.");
        }
        return ExitCode.SUCCESS.number();
    }

    private boolean followsHostVariable() {
        var environment = context.environment();
        return context.globals().context.isEmpty()
                && context.globals().host.isEmpty()
                && environment.getOrDefault(GlobalOptions.CONTEXT_VARIABLE, "").isEmpty()
                && !environment.getOrDefault(GlobalOptions.HOST_VARIABLE, "").isEmpty();
    }
}
