package io.stackctl.cli.completion;

import io.stackctl.cli.framework.HelpText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Finds the completions of a command line from the command definitions. An argument's label in the usage text names the
 * kinds of objects that it accepts ({@code STACK}, {@code SERVICE|TASK}) or, in lower case, its literal values ({@code
 * worker|manager}).
 */
public final class Completion {
    /**
     * Markers that tell the shell to complete file or directory names itself. No real candidate starts with a colon.
     */
    static final String FILES = ":files";

    static final String DIRECTORIES = ":folders";

    private final String typed;
    private final Function<String, List<String>> names;
    private final List<Candidate> matches = new ArrayList<>();

    /** A completion and its description, which may be empty. */
    public record Candidate(String word, String description) {}

    private Completion(String typed, Function<String, List<String>> names) {
        this.typed = typed;
        this.names = names;
    }

    /**
     * Returns every candidate that starts with {@code typed}.
     *
     * @param line the command line built for the preceding words
     * @param names returns the object names for a label such as {@code STACK}, or none for an unknown label
     */
    public static List<Candidate> of(
            CommandLine line, List<String> precedingWords, String typed, Function<String, List<String>> names) {
        var completion = new Completion(typed, names);
        completion.find(CursorContext.after(precedingWords, line));
        return List.copyOf(completion.matches);
    }

    private void find(CursorContext cursor) {
        int equals = typed.startsWith("--") ? typed.indexOf('=') : -1;
        if (cursor.pendingOption().isPresent()) {
            addValues(cursor.pendingOption().get(), "");
        } else if (equals > 0) {
            var option = cursor.command().optionsMap().get(typed.substring(0, equals));
            if (option != null) {
                addValues(option, typed.substring(0, equals + 1));
            }
        } else if (typed.startsWith("-") && !cursor.passThrough()) {
            addOptions(cursor.command());
        } else if (!cursor.hasUnknownArgument()) {
            if (cursor.argumentCount() == 0) {
                addCommands(cursor.command());
            }
            cursor.command().positionalParameters().stream()
                    .filter(argument -> argument.index().contains(cursor.argumentCount()))
                    .forEach(argument -> addValues(argument, ""));
        }
    }

    private void addCommands(CommandSpec command) {
        command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.usageMessage().hidden())
                .forEach(subcommand -> add(
                        subcommand.name(),
                        HelpText.oneLine(subcommand.usageMessage().description())));
    }

    private void addOptions(CommandSpec command) {
        for (var option : command.options()) {
            if (!option.hidden()) {
                Arrays.stream(option.names()).forEach(name -> add(name, HelpText.oneLine(option.description())));
            }
        }
    }

    /** {@code prefix} is the part of the word before the value, such as {@code --output=}. */
    private void addValues(ArgSpec argument, String prefix) {
        candidates(argument).forEach(word -> {
            switch (word) {
                case "FILE", "file" -> matches.add(new Candidate(FILES, ""));
                case "DIR" -> matches.add(new Candidate(DIRECTORIES, ""));
                default -> {
                    if (word.equals(word.toLowerCase(Locale.ROOT))) {
                        add(prefix + word, "");
                    } else {
                        names.apply(word).forEach(name -> add(prefix + name, ""));
                    }
                }
            }
        });
    }

    private static Stream<String> candidates(ArgSpec argument) {
        if (argument.type() == boolean.class) {
            return Stream.of("true", "false");
        }
        return argument.type().isEnum()
                ? Arrays.stream(argument.type().getEnumConstants())
                        .map(constant -> constant.toString().toLowerCase(Locale.ROOT))
                : Arrays.stream(argument.paramLabel().split("\\|"));
    }

    private void add(String word, String description) {
        if (word.startsWith(typed)) {
            matches.add(new Candidate(word, description));
        }
    }
}
