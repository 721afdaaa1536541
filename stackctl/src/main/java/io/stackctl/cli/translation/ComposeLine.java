package io.stackctl.cli.translation;

import io.stackctl.cli.framework.CommandContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Reads a refused command line as Compose would, in order to say what to write instead. */
public final class ComposeLine {
    private static final List<String> WITH_CONTAINER_COMMAND = List.of("exec", "run");

    private final Function<List<String>, CommandSpec> commands;
    private final Deque<String> unread;
    private final List<Consumer<Advice>> flags = new ArrayList<>();
    private final List<String> arguments = new ArrayList<>();
    private CommandSpec spec;
    private String command = "";
    private boolean usesCompose;

    private ComposeLine(List<String> line, Function<List<String>, CommandSpec> commands) {
        this.commands = commands;
        this.unread = new ArrayDeque<>(line);
        this.spec = commands.apply(List.of());
    }

    /**
     * Empty unless the line has something that only Compose knows, and nothing that neither tool knows.
     *
     * @param commands returns the command with the given path, or the root command if there is none
     */
    public static Optional<String> advice(
            CommandContext context, List<String> line, Function<List<String>, CommandSpec> commands) {
        var reader = new ComposeLine(line, commands);
        return reader.read() && reader.usesCompose ? Optional.of(reader.translate(context)) : Optional.empty();
    }

    private boolean read() {
        while (!unread.isEmpty()) {
            String word = unread.removeFirst();
            if (word.equals("--")) {
                continue;
            }
            boolean isFlag = word.startsWith("-") && word.length() > 1;
            boolean understood = isFlag ? readFlag(word) : readWord(word);
            if (!understood) {
                return false;
            }
        }
        return !command.isEmpty();
    }

    private boolean readWord(String word) {
        if (command.isEmpty()) {
            return readCommand(word);
        }
        arguments.add(word);
        if (WITH_CONTAINER_COMMAND.contains(command)) {
            arguments.addAll(unread);
            unread.clear();
        }
        return ComposeCommands.isMissing(command) || spec.subcommands().isEmpty();
    }

    private boolean readCommand(String word) {
        if (word.equals("compose")) {
            usesCompose = true;
            return true;
        }
        command = word;
        if (ComposeCommands.isMissing(word)) {
            usesCompose = true;
            return true;
        }
        spec = commands.apply(List.of(word));
        return spec.parent() != null;
    }

    private boolean readFlag(String word) {
        boolean isLong = word.startsWith("--");
        int end = isLong ? word.indexOf('=') : 2;
        String name = end < 0 ? word : word.substring(0, end);
        String rest = word.substring(name.length());
        OptionSpec own = spec.optionsMap().get(name);
        Optional<ComposeFlags.Flag> foreign = own == null || isStopTimeout(name, rest) ? find(name) : Optional.empty();
        if (foreign.isEmpty() && own == null) {
            return false;
        }
        boolean takesValue = foreign.map(ComposeFlags.Flag::takesValue)
                .orElseGet(() -> own != null && own.arity().min() > 0);
        if (takesValue && rest.isEmpty() && unread.isEmpty()) {
            return false;
        }
        String value = takesValue ? readValue(rest) : "";
        boolean isCluster = !takesValue && !rest.isEmpty() && !rest.startsWith("=");
        if (isCluster) {
            unread.addFirst("-" + rest);
        }
        if (foreign.isPresent()) {
            usesCompose = true;
            if (takesValue || !rest.equals("=false")) {
                flags.add(advice -> foreign.get().replacement().apply(advice, name, value));
            }
        } else if (own != null) {
            keep(own, takesValue ? List.of(name, value) : List.of(isCluster ? name : word));
        }
        return true;
    }

    private void keep(OptionSpec option, List<String> words) {
        flags.add(advice -> advice.keepOption(option.longestName(), words));
        if (option.longestName().equals("--compose-file")) {
            flags.add(Advice::markForStack);
        }
    }

    private String readValue(String attached) {
        return attached.isEmpty() ? unread.removeFirst() : attached.replaceFirst("^=", "");
    }

    /** Both tools have {@code --timeout}, but only Compose's takes a number without a unit. */
    private boolean isStopTimeout(String name, String attached) {
        String value = attached.isEmpty() && !unread.isEmpty() ? unread.getFirst() : attached;
        return name.equals("--timeout") && value.matches("=?[1-9][0-9]*");
    }

    private Optional<ComposeFlags.Flag> find(String name) {
        if (command.isEmpty()) {
            return ComposeFlags.global(name);
        }
        return ComposeCommands.isMissing(command)
                ? Optional.of(ComposeFlags.ofMissingCommand(name))
                : ComposeFlags.of(command, name);
    }

    private String translate(CommandContext context) {
        var advice = new Advice(command, List.copyOf(arguments));
        flags.forEach(flag -> flag.accept(advice));
        ComposeCommands.apply(context, command, advice);
        return advice.text(commands.apply(List.of(advice.command().split(" "))));
    }
}
