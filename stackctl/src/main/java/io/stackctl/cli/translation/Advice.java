package io.stackctl.cli.translation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Collects the parts of the line to write instead, and prints it. */
final class Advice {
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w@%+=:,./-]+");

    /** An option with its value, if it takes one. {@code name} is the long name, whichever was typed. */
    private record Option(String name, List<String> words) {}

    private final Map<String, String> variables = new LinkedHashMap<>();
    private final List<Option> options = new ArrayList<>();
    private final List<List<String>> nextCommands = new ArrayList<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<String> obstacles = new LinkedHashSet<>();
    private final Set<String> omittedOptions = new LinkedHashSet<>();
    private List<String> arguments;
    private String command;
    private String heading = "Write instead:";
    private String suffix = "";
    private boolean forStack;

    Advice(String command, List<String> arguments) {
        this.command = command;
        this.arguments = arguments;
    }

    String command() {
        return command;
    }

    List<String> arguments() {
        return arguments;
    }

    /** {@code words} may name a subcommand, as in {@code volume ls}. */
    void useCommand(String words) {
        command = words;
    }

    void useArguments(List<String> others) {
        arguments = others;
    }

    void useHeading(String text) {
        heading = text;
    }

    /** The line has {@code -c}, which Compose lacks, so its files are not meant as a project. */
    void markForStack() {
        forStack = true;
    }

    boolean isForStack() {
        return forStack;
    }

    void addOption(String... words) {
        keepOption(words[0], List.of(words));
    }

    void keepOption(String name, List<String> words) {
        options.add(new Option(name, words));
    }

    boolean hasOption(String name) {
        return options.stream().anyMatch(option -> option.name().equals(name));
    }

    void omitOption(String name) {
        omittedOptions.add(name);
    }

    void setVariable(String name, String value) {
        variables.put(name, value);
    }

    /** Appends shell syntax, such as a pipe. */
    void append(String text) {
        suffix += " " + text;
    }

    void thenRun(String next, List<String> itsArguments) {
        nextCommands.add(Stream.concat(Stream.of(next), itsArguments.stream()).toList());
    }

    void note(String sentence) {
        notes.add(sentence);
    }

    /** Suppresses the line, which would do something else than was asked. */
    void noEquivalent(String sentence) {
        obstacles.add(sentence);
    }

    /** {@code target} is the command of the line. Options that it lacks become variables, or are left out. */
    String text(CommandSpec target) {
        if (!obstacles.isEmpty()) {
            return String.join("\n", obstacles);
        }
        List<Option> wanted = options.stream()
                .filter(option -> !omittedOptions.contains(option.name()))
                .distinct()
                .toList();
        var lines = new ArrayList<>(List.of(heading));
        var words = new ArrayList<>(List.of(command.split(" ")));
        wanted.stream().filter(option -> accepts(target, option)).forEach(option -> words.addAll(option.words()));
        words.addAll(arguments);
        lines.add(line(words, wanted.stream().filter(option -> !accepts(target, option))) + suffix);
        // A preview must not be followed by a change.
        for (List<String> next : command.equals("diff") ? List.<List<String>>of() : nextCommands) {
            var nextWords = new ArrayList<>(next);
            wanted.stream()
                    .filter(option -> isGlobal(target, option))
                    .forEach(option -> nextWords.addAll(option.words()));
            lines.add(line(nextWords, wanted.stream()));
        }
        lines.addAll(notes);
        return String.join("\n", lines);
    }

    private static boolean accepts(CommandSpec target, Option option) {
        return target.optionsMap().containsKey(option.name());
    }

    /** Such an option selects the cluster, so every line needs it. */
    private static boolean isGlobal(CommandSpec target, Option option) {
        OptionSpec spec = target.optionsMap().get(option.name());
        return spec != null && spec.inherited();
    }

    private String line(List<String> words, Stream<Option> unaccepted) {
        var all = new LinkedHashMap<>(variables);
        unaccepted.forEach(option -> {
            String value = option.words().getLast();
            switch (option.name()) {
                case "--compose-file" -> all.merge("COMPOSE_FILE", value, (first, next) -> first + ":" + next);
                case "--env-file" -> all.merge("COMPOSE_ENV_FILES", value, (first, next) -> first + "," + next);
                case "--profile" -> all.merge("COMPOSE_PROFILES", value, (first, next) -> first + "," + next);
                default -> {
                    // It has no meaning for this command.
                }
            }
        });
        Stream<String> assignments = all.entrySet().stream().map(each -> each.getKey() + "=" + quote(each.getValue()));
        Stream<String> call =
                Stream.concat(Stream.of("stackctl"), words.stream().map(Advice::quote));
        return Stream.concat(assignments, call).collect(Collectors.joining(" ", "  ", ""));
    }

    static String quote(String word) {
        return NEEDS_NO_QUOTES.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
