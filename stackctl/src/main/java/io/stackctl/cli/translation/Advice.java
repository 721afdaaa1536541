package io.stackctl.cli.translation;

import io.stackctl.cli.framework.CommandHint;
import io.stackctl.cli.framework.CommandHint.Option;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Collects the parts of the line to write instead, and prints it. */
final class Advice {
    /** A sentence that may end with a command, which is given without {@code stackctl} and has its placeholders last. */
    private record Sentence(String text, String command) {}

    private final Map<String, String> variables = new LinkedHashMap<>();
    private final List<Option> options = new ArrayList<>();
    private final List<String> counts = new ArrayList<>();
    private final Set<Sentence> notes = new LinkedHashSet<>();
    private final Set<Sentence> obstacles = new LinkedHashSet<>();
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

    /** Follows the line with {@code scale}. {@code count} is as in {@code web=3}. */
    void thenScale(String count) {
        counts.add(count);
    }

    List<String> values(String name) {
        return options.stream()
                .filter(option -> option.name().equals(name))
                .map(option -> option.words().getLast())
                .toList();
    }

    void note(String sentence) {
        note(sentence, "");
    }

    void note(String introduction, String other) {
        notes.add(new Sentence(introduction, other));
    }

    /** Suppresses the line, which would do something else than was asked. */
    void noEquivalent(String sentence) {
        noEquivalent(sentence, "");
    }

    void noEquivalent(String introduction, String other) {
        obstacles.add(new Sentence(introduction, other));
    }

    /** {@code target} is the command of the line. Options that it lacks become variables, or are left out. */
    String text(CommandSpec target) {
        if (!obstacles.isEmpty()) {
            return obstacles.stream().map(each -> text(each, target)).collect(Collectors.joining("\n"));
        }
        var wanted = new ArrayList<Option>();
        for (Option option : options) {
            // The order of repeated files and values matters, so only a flag is a duplicate.
            if (!omittedOptions.contains(option.name()) && (option.words().size() > 1 || !wanted.contains(option))) {
                wanted.add(option);
            }
        }
        var lines = new ArrayList<>(List.of(heading));
        lines.add(line(command, wanted, option -> accepts(target, option), arguments) + suffix);
        // A preview must not be followed by a change.
        if (!counts.isEmpty() && !command.equals("diff")) {
            lines.add(line("scale", wanted, option -> isGlobal(target, option), inStack(counts)));
        }
        notes.forEach(each -> lines.add(text(each, target)));
        return String.join("\n", lines);
    }

    /** The other command gets the line's cluster and files. */
    private String text(Sentence sentence, CommandSpec target) {
        if (sentence.command().isEmpty()) {
            return sentence.text();
        }
        List<String> words = List.of(sentence.command().split(" "));
        List<String> start = words.stream()
                .takeWhile(word -> !Character.isUpperCase(word.charAt(0)))
                .toList();
        List<String> operands = words.subList(start.size(), words.size());
        return sentence.text() + " "
                + line(String.join(" ", start), options, option -> isGlobal(target, option), operands)
                        .strip();
    }

    /** Short names work only for the project's own stack. */
    private List<String> inStack(List<String> services) {
        String prefix = arguments.isEmpty() ? "" : arguments.getFirst() + "_";
        return services.stream().map(prefix::concat).toList();
    }

    private static boolean accepts(CommandSpec target, Option option) {
        return target.optionsMap().containsKey(option.name());
    }

    /** Such an option selects the cluster, so every line needs it. */
    private static boolean isGlobal(CommandSpec target, Option option) {
        OptionSpec spec = target.optionsMap().get(option.name());
        return spec != null && spec.inherited();
    }

    private String line(String name, List<Option> wanted, Predicate<Option> accepted, List<String> operands) {
        var all = new LinkedHashMap<>(variables);
        wanted.stream().filter(accepted.negate()).forEach(option -> {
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
        return "  "
                + new CommandHint(
                                all,
                                List.of(name.split(" ")),
                                wanted.stream().filter(accepted).toList(),
                                operands)
                        .text();
    }
}
