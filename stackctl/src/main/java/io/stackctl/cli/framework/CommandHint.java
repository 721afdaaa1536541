package io.stackctl.cli.framework;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command line to suggest. One that restates the user's command starts from {@link CommandContext#typedCommand}, so it keeps
 * every option that is not removed on purpose. Hints end up in CI logs, so the values of variables and a container's command,
 * which may hold passwords, are printed as placeholders.
 *
 * @param variables the shell's assignments before the command
 * @param command the command's name, after that of its group if it has one
 */
public record CommandHint(
        Map<String, String> variables, List<String> command, List<Option> options, List<String> operands) {
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w@%+:,./-][\\w@%+=:,./-]*");
    private static final List<String> WITH_CONTAINER_COMMAND = List.of("exec", "run");

    /** The parser would take such an operand for an option, or for the value of a flag. */
    private static final Pattern NEEDS_SEPARATOR = Pattern.compile("(?is)-.+|true|false");

    /** An option with its value, if it takes one. {@code name} is the long name, whichever {@code words} has. */
    public record Option(String name, List<String> words) {
        private List<String> shown() {
            String value = words.getLast();
            return switch (name) {
                case "--env" -> List.of(words.getFirst(), value.replaceFirst("(?s)=.*", "=VALUE"));
                case "--entrypoint" -> List.of(words.getFirst(), value.isEmpty() ? "" : "ENTRYPOINT");
                default -> words;
            };
        }
    }

    /** A command without options or operands. */
    public static CommandHint of(String... command) {
        return new CommandHint(Map.of(), List.of(command), List.of(), List.of());
    }

    public boolean has(String name) {
        return options.stream().anyMatch(option -> option.name().equals(name));
    }

    /** The values of the option with this long name, in order. */
    public List<String> values(String name) {
        return options.stream()
                .filter(option -> option.name().equals(name))
                .map(option -> option.words().getLast())
                .toList();
    }

    /** Switches on the flag with this long name, even if the user has set it to false. */
    public CommandHint withFlag(String name) {
        var flag = new Option(name, List.of(name));
        return has(name)
                ? withOptions(options.stream().map(option -> option.name().equals(name) ? flag : option))
                : withOptions(Stream.concat(options.stream(), Stream.of(flag)));
    }

    public CommandHint withOption(String name, String value) {
        return withOptions(Stream.concat(options.stream(), Stream.of(new Option(name, List.of(name, value)))));
    }

    public CommandHint without(String... names) {
        return withOptions(options.stream().filter(option -> !List.of(names).contains(option.name())));
    }

    /** Removes every other option. */
    public CommandHint keeping(String... names) {
        return withOptions(options.stream().filter(option -> List.of(names).contains(option.name())));
    }

    private CommandHint withOptions(Stream<Option> others) {
        return new CommandHint(variables, command, others.toList(), operands);
    }

    /** Another top-level command for the same cluster and files. It must accept the options that select files. */
    public CommandHint forSameFiles(String other) {
        return new CommandHint(variables, List.of(other), options, List.of())
                .keeping("--host", "--context", "--certificate", "--compose-file", "--env-file", "--profile");
    }

    public CommandHint withOperands(List<String> others) {
        return new CommandHint(variables, command, options, others);
    }

    /** Lets the stack default to the project's, which only the top-level form of a command does. */
    public CommandHint withoutStack() {
        return new CommandHint(variables, List.of(command.getLast()), options, List.of());
    }

    public CommandHint withVariable(String name, String value) {
        var all = new LinkedHashMap<>(variables);
        all.put(name, value);
        return new CommandHint(all, command, options, operands);
    }

    /** The line for a POSIX shell. */
    public String text() {
        return text(
                Option::shown,
                WITH_CONTAINER_COMMAND.contains(command.getLast()) && operands.size() > 1
                        ? List.of(operands.getFirst(), "COMMAND")
                        : operands);
    }

    /** The line without placeholders. It may hold passwords, so it is not for a pipeline's log. */
    public String completeText() {
        return text(Option::words, operands);
    }

    private String text(Function<Option, List<String>> wordsOf, List<String> shown) {
        var words = new ArrayList<>(List.of("stackctl"));
        words.addAll(command);
        options.forEach(option -> words.addAll(wordsOf.apply(option)));
        if (shown.stream().anyMatch(NEEDS_SEPARATOR.asMatchPredicate())) {
            words.add("--");
        }
        words.addAll(shown);
        Stream<String> assignments =
                variables.entrySet().stream().map(each -> each.getKey() + "=" + quote(each.getValue()));
        return Stream.concat(assignments, words.stream().map(CommandHint::quote))
                .collect(Collectors.joining(" "));
    }

    /** The options, each after a space, to complete a command that a manager has suggested. */
    String optionsText() {
        return options.stream()
                .flatMap(option -> option.shown().stream())
                .map(word -> " " + quote(word))
                .collect(Collectors.joining());
    }

    /** Quotes the word for a POSIX shell, if it needs that. */
    public static String quote(String word) {
        return NEEDS_NO_QUOTES.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
