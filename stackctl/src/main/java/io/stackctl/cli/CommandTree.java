package io.stackctl.cli;

import io.stackctl.cli.framework.AliasAware;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandTreeNode;
import io.stackctl.cli.framework.HelpOption;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.SpecCustomizer;
import io.stackctl.cli.framework.TakesContainerCommand;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Builds the picocli command tree. A run builds only the commands on its own path, because inspecting a command's class
 * takes longer than running many of the commands. If the arguments name no command at some level, as with help, the
 * whole level is built.
 */
public final class CommandTree {
    /** Global options that take the next argument as their value. */
    static final Set<String> OPTIONS_WITH_VALUE = Set.of("-H", "--host", "--context", "--color", "--certificate");

    private CommandTree() {}

    /** Returns the command named by the leading arguments. */
    static Optional<CommandTreeNode> findCommand(String... line) {
        Optional<CommandTreeNode> found = Optional.empty();
        var level = Commands.ALL;
        for (var name : line) {
            var next = level.stream()
                    .filter(branch -> branch.names().contains(name))
                    .findFirst();
            if (next.isEmpty()) {
                break;
            }
            found = next;
            level = next.get().children();
        }
        return found;
    }

    static int skipOptions(String[] arguments, int from) {
        int index = from;
        while (index < arguments.length && arguments[index].startsWith("-")) {
            index += OPTIONS_WITH_VALUE.contains(arguments[index]) ? 2 : 1;
        }
        return index;
    }

    /** The root command with the global options, but without subcommands. */
    static CommandLine root(CommandContext context) {
        var root = commandLine(new Stackctl(context));
        root.addMixin("globals", context.globals());
        return root;
    }

    static CommandLine build(CommandContext context, String... arguments) {
        var root = root(context);
        addSubcommands(root, context, Commands.ALL, arguments, 0);
        customize(root);
        return root;
    }

    private static void customize(CommandLine line) {
        if (line.getCommand() instanceof SpecCustomizer command) {
            command.customize(line.getCommandSpec());
        }
        if (line.getCommand() instanceof TakesContainerCommand) {
            line.getCommandSpec().parser().stopAtPositional(true);
        }
        line.getSubcommands().values().stream().distinct().forEach(CommandTree::customize);
    }

    private static void addSubcommands(
            CommandLine parent, CommandContext context, List<CommandTreeNode> level, String[] arguments, int from) {
        int index = skipOptions(arguments, from);
        String name = index < arguments.length ? arguments[index] : "";
        boolean known = level.stream().anyMatch(branch -> branch.names().contains(name));
        for (CommandTreeNode branch : level) {
            if (!known || branch.names().contains(name)) {
                var child = commandLine(branch.factory().apply(context));
                if (parent.getCommand() instanceof Stackctl && child.getCommand() instanceof ProjectCommand command) {
                    makeArgumentOptional(child.getCommandSpec(), command);
                }
                if (known && child.getCommand() instanceof AliasAware command) {
                    command.invokedAs(name);
                }
                if (known) {
                    addSubcommands(child, context, branch.children(), arguments, index + 1);
                }
                parent.addSubcommand(
                        branch.names().getFirst(),
                        child,
                        branch.names().subList(1, branch.names().size()).toArray(String[]::new));
            }
        }
    }

    private static CommandLine commandLine(Object command) {
        var line = new CommandLine(command);
        line.addMixin("help", new HelpOption());

        List.copyOf(line.getCommandSpec().options()).forEach(option -> allowExplicitBoolean(line, option));
        return line;
    }

    /** Lets a boolean flag take a value after an equals sign, as in Docker: {@code --detach=false}. */
    private static void allowExplicitBoolean(CommandLine line, OptionSpec option) {
        if (option.type() == boolean.class && !option.usageHelp()) {
            line.getCommandSpec().remove(option);
            line.getCommandSpec()
                    .addOption(option.toBuilder()
                            .arity("0..1")
                            .fallbackValue("true")
                            .build());
        }
    }

    private static void makeArgumentOptional(CommandSpec spec, ProjectCommand command) {
        var argument = spec.positionalParameters().getFirst();
        spec.remove(argument);
        spec.addPositional(argument.toBuilder()
                .arity(argument.isMultiValue() ? "0..*" : "0..1")
                .required(false)
                .description(argument.description()[0] + " (default: " + command.argumentDefaultHelp() + ")")
                .build());
    }
}
