package io.stackctl.cli;

import io.stackctl.cli.framework.HelpText;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.diagnostic.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Formats usage errors as Docker does: the error, the usage line, and a pointer to {@code --help}. */
final class UsageErrors {
    /** Our words for those that users know from kubectl and docker compose. */
    private static final Map<String, String> EQUIVALENTS = Map.of("apply", "deploy", "--file", "--compose-file");

    private UsageErrors() {}

    /** {@code advice} says what to write instead, and replaces the guess at a misspelling. */
    static String text(ParameterException error, Optional<String> advice) {
        CommandLine commandLine = error.getCommandLine();
        String name = commandLine.getCommandSpec().qualifiedName();
        return message(error, advice.isEmpty())
                + advice.map(text -> "\n" + text).orElse("") + "\n\nUsage:  " + synopsis(commandLine.getCommandSpec())
                + "\n\nRun '" + name + " --help' for more information";
    }

    private static String synopsis(CommandSpec spec) {
        return String.join("\n        ", HelpText.usage(spec));
    }

    private static String message(ParameterException error, boolean guess) {
        return switch (error) {
            case UnmatchedArgumentException unmatched ->
                unmatchedArgumentMessage(
                        unmatched.getCommandLine().getCommandSpec(),
                        unmatched.getUnmatched().getFirst(),
                        guess);
            case MissingParameterException missing -> missingArgumentMessage(missing, guess);
            default -> invalidValueMessage(error);
        };
    }

    private static String unmatchedArgumentMessage(CommandSpec spec, String argument, boolean guess) {
        if (argument.startsWith("--")) {
            String flag = argument.replaceFirst("=.*", "");
            var names = new ArrayList<String>();
            spec.options().forEach(option -> names.addAll(List.of(option.names())));
            return "unknown flag: " + flag + didYouMean(flag, names, guess);
        }
        if (argument.startsWith("-") && argument.length() > 1) {
            return "unknown shorthand flag: '" + argument.charAt(1) + "' in " + argument
                    + (argument.equals("-f") && spec.optionsMap().containsKey("--compose-file")
                            ? " (did you mean -c?)"
                            : "");
        }
        if (!spec.subcommands().isEmpty() && spec.positionalParameters().isEmpty()) {
            return "stackctl: unknown command: " + spec.qualifiedName() + " " + argument
                    + didYouMean(argument, spec.subcommands().keySet(), guess);
        }
        return argumentCountMessage(spec, ProjectCommand::extraArgumentHint);
    }

    private static String missingArgumentMessage(MissingParameterException error, boolean guess) {
        // Report an unknown flag first, as Docker does.
        var unknown = error.getCommandLine().getUnmatchedArguments().stream()
                .filter(argument -> argument.startsWith("-") && argument.length() > 1)
                .findFirst();
        if (unknown.isPresent()) {
            return unmatchedArgumentMessage(error.getCommandLine().getCommandSpec(), unknown.get(), guess);
        }
        ArgSpec missing = error.getMissing().getFirst();
        if (missing instanceof OptionSpec option) {
            return "flag needs an argument: " + option.longestName();
        }
        return argumentCountMessage(error.getCommandLine().getCommandSpec(), ProjectCommand::missingArgumentHint);
    }

    /** Describes how many arguments the command takes. */
    private static String argumentCountMessage(CommandSpec spec, Function<ProjectCommand, Optional<String>> hint) {
        int min = 0;
        int max = 0;
        for (var parameter : spec.positionalParameters()) {
            // The argument of a ProjectCommand is optional only inside a project, so report it as required.
            min += spec.userObject() instanceof ProjectCommand
                    ? 1
                    : parameter.arity().min();
            max = parameter.arity().isVariable()
                    ? Integer.MAX_VALUE
                    : max + parameter.arity().max();
        }
        String expectation = max == 0
                ? "accepts no arguments"
                : min == max
                        ? "requires " + count(min)
                        : max == Integer.MAX_VALUE
                                ? "requires at least " + count(min)
                                : "requires at least " + min + " and at most " + count(max);
        String labels =
                spec.positionalParameters().stream().map(ArgSpec::paramLabel).collect(Collectors.joining(" "));
        Optional<String> line =
                spec.userObject() instanceof ProjectCommand command ? hint.apply(command) : Optional.empty();
        return "stackctl: '" + spec.qualifiedName() + "' " + expectation + (max == 0 ? "" : ": " + labels)
                + line.map(text -> "\n" + text).orElse("");
    }

    private static String count(int arguments) {
        return arguments + (arguments == 1 ? " argument" : " arguments");
    }

    private static String invalidValueMessage(ParameterException error) {
        String reason = error.getCause() instanceof TypeConversionException conversion
                ? String.valueOf(conversion.getMessage())
                : String.valueOf(error.getMessage());
        return error.getArgSpec() instanceof OptionSpec option && error.getValue() != null
                ? "invalid argument \"" + error.getValue() + "\" for \"" + String.join(", ", option.names())
                        + "\" flag: " + reason
                : reason;
    }

    private static String didYouMean(String argument, Iterable<String> known, boolean guess) {
        var names = new ArrayList<String>();
        known.forEach(names::add);
        return Optional.ofNullable(EQUIVALENTS.get(argument))
                .filter(names::contains)
                .or(() -> Suggestion.nearest(argument, names).filter(_ -> guess))
                .map(suggestion -> " (did you mean " + suggestion + "?)")
                .orElse("");
    }
}
