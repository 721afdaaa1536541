package io.stackctl.cli.framework;

import io.stackctl.cli.ci.WorkflowCommands;
import io.stackctl.template.TerminalText;
import java.util.List;
import java.util.function.UnaryOperator;

/** Relaxes the escaping of control characters on stdout for some {@code --format} templates. */
public final class TemplateOutput {
    private TemplateOutput() {}

    /**
     * Turns escaping off if a script reads {@code inspect --format}, because it needs the exact value. Lets color
     * sequences through if the template itself contains them.
     */
    public static CommandContext withRelaxedEscaping(CommandContext context, List<String> arguments) {
        boolean inspect = arguments.contains("inspect");
        var template = template(arguments, inspect);
        boolean readByScript =
                !context.terminal().outIsTerminal() && !WorkflowCommands.isGitHubActions(context.environment());
        if (inspect && readByScript && template.contains("{{")) {
            return withEscape(context, UnaryOperator.identity());
        }
        return template.indexOf(0x1b) >= 0 ? withEscape(context, TerminalText::escapeKeepingColours) : context;
    }

    private static String template(List<String> arguments, boolean inspect) {
        var template = "";
        var previous = "";
        for (var argument : arguments) {
            if (isFormatOption(previous, inspect) || isFormatOption(argument.split("=", 2)[0], inspect)) {
                template = argument;
            }
            previous = argument;
        }
        return template;
    }

    private static boolean isFormatOption(String name, boolean inspect) {
        return name.equals("--format") || (inspect && name.equals("-f"));
    }

    private static CommandContext withEscape(CommandContext context, UnaryOperator<String> escape) {
        return new CommandContext(
                context.terminal().withOutEscape(escape),
                context.environment(),
                context.clock(),
                context.connector(),
                context.globals(),
                context.arguments());
    }
}
