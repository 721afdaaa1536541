package io.stackctl.cli.framework;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** A command or a group of commands. The first name is the primary name; the others are aliases. */
public record CommandTreeNode(
        List<String> names, Function<CommandContext, Object> factory, List<CommandTreeNode> children) {
    /** A command. */
    public static CommandTreeNode leaf(Function<CommandContext, Object> factory, String... names) {
        return new CommandTreeNode(List.of(names), factory, List.of());
    }

    /** A group of commands. Run without a subcommand, it prints its help. */
    public static CommandTreeNode group(String name, String description, List<CommandTreeNode> children) {
        return new CommandTreeNode(List.of(name), context -> Group.of(context, description), children);
    }

    /** Instantiates the command; empty if it is defined by a {@code CommandSpec} rather than by its class alone. */
    public Optional<Callable<?>> instantiate(CommandContext context) {
        return factory.apply(context) instanceof Callable<?> command ? Optional.of(command) : Optional.empty();
    }
}
