package io.stackctl.cli.framework;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ScopeType;

/** The parts of a command's description that {@code --help}, the man pages and the CLI reference share. */
public final class HelpText {
    private HelpText() {}

    /** Joins a description into one line, expanding it as a format string as picocli does. */
    public static String oneLine(String... description) {
        return String.format(String.join(" ", description))
                .replaceAll("\\s+", " ")
                .strip();
    }

    /** Returns the usage lines. A command that has subcommands and also takes its own options or arguments has two. */
    public static List<String> usage(CommandSpec spec) {
        var name = spec.qualifiedName();
        var options = ownOptions(spec);
        var words = new ArrayList<>(List.of(name));
        if (!options.isEmpty()) {
            words.add("[OPTIONS]");
        }
        options.stream()
                .filter(OptionSpec::required)
                .forEach(option -> words.add(option.longestName() + valuePlaceholder(option)));
        for (var argument : arguments(spec)) {
            var label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
            words.add(argument.arity().min() == 0 ? "[" + label + "]" : label);
        }
        var synopsis = String.join(" ", words);
        if (spec.parent() == null) {
            return List.of(synopsis + " COMMAND");
        }
        if (spec.subcommands().isEmpty()) {
            return List.of(synopsis);
        }
        return synopsis.equals(name) ? List.of(name + " COMMAND") : List.of(synopsis, name + " COMMAND");
    }

    public static List<PositionalParamSpec> arguments(CommandSpec spec) {
        return spec.positionalParameters().stream()
                .filter(argument -> !argument.hidden())
                .toList();
    }

    /** Returns the visible options, sorted by name. */
    public static List<OptionSpec> options(CommandSpec spec) {
        return spec.options().stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparing(
                        (OptionSpec option) -> option.longestName().replaceFirst("^-+", "")))
                .toList();
    }

    public static List<OptionSpec> ownOptions(CommandSpec spec) {
        return options(spec).stream().filter(option -> !isGlobal(option)).toList();
    }

    /** Returns the command's own options by heading. No group is empty. */
    public static SequencedMap<String, List<OptionSpec>> optionGroups(CommandSpec spec) {
        boolean grouped = spec.userObject() instanceof GroupedOptions;
        var byCategory = new TreeMap<OptionCategory, List<OptionSpec>>();
        for (var option : ownOptions(spec)) {
            var category = grouped ? OptionCategory.of(option.longestName()) : OptionCategory.OTHER;
            byCategory.computeIfAbsent(category, _ -> new ArrayList<>()).add(option);
        }
        var groups = new LinkedHashMap<String, List<OptionSpec>>();
        byCategory.forEach((category, options) -> groups.put(category.title(), options));
        return groups;
    }

    public static List<OptionSpec> globalOptions(CommandSpec spec) {
        return options(spec).stream().filter(HelpText::isGlobal).toList();
    }

    private static boolean isGlobal(OptionSpec option) {
        return option.usageHelp() || option.inherited() || option.scopeType() == ScopeType.INHERIT;
    }

    /** Returns an option as it is typed, such as {@code -c, --compose-file FILE}. */
    public static String label(OptionSpec option) {
        return Arrays.stream(option.names())
                        .sorted(Comparator.comparingInt(String::length))
                        .collect(Collectors.joining(", "))
                + valuePlaceholder(option);
    }

    /** Returns the placeholder that follows an option's name; empty for a boolean flag. */
    public static String valuePlaceholder(OptionSpec option) {
        if (option.typeInfo().isBoolean()) {
            return "";
        }
        return option.arity().min() == 0 ? "[=" + option.paramLabel() + "]" : " " + option.paramLabel();
    }

    /** Returns the indented lines of the footer, which are the examples. */
    public static List<String> examples(CommandSpec spec) {
        return Stream.of(spec.usageMessage().footer())
                .filter(HelpText::isExample)
                .map(line -> line.strip().replace("%%", "%"))
                .toList();
    }

    /** Returns the rest of the footer as one paragraph, which may be empty. */
    public static String notes(CommandSpec spec) {
        return oneLine(Stream.of(spec.usageMessage().footer())
                .filter(line -> !isExample(line))
                .toArray(String[]::new));
    }

    private static boolean isExample(String line) {
        return line.startsWith("  ");
    }
}
