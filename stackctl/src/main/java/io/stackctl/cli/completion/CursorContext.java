package io.stackctl.cli.completion;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The parser's state at the end of an incomplete command line.
 *
 * @param command the last subcommand on the line
 * @param argumentCount the number of its positional arguments so far
 * @param pendingOption the option whose value comes next
 * @param passThrough whether further options belong to the container's command, as after the target of {@code exec}
 * @param hasUnknownArgument whether an earlier word was not recognized
 */
record CursorContext(
        CommandSpec command,
        int argumentCount,
        Optional<OptionSpec> pendingOption,
        boolean passThrough,
        boolean hasUnknownArgument) {
    static CursorContext after(List<String> words, CommandLine line) {
        collectErrors(line);
        var parsed = line.parseArgs(words.toArray(String[]::new));
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        int argumentCount = parsed.matchedPositionals().stream()
                .distinct()
                .mapToInt(argument -> argument.originalStringValues().size())
                .sum();
        boolean hasUnknownArgument = parsed.unmatched().stream().anyMatch(word -> !word.startsWith("-"));
        return new CursorContext(
                parsed.commandSpec(),
                argumentCount,
                words.isEmpty() ? Optional.empty() : findPendingOption(parsed, words.getLast()),
                argumentCount > 0 && parsed.commandSpec().parser().stopAtPositional(),
                hasUnknownArgument);
    }

    /** Makes the parser collect errors instead of failing, because an incomplete command line usually has some. */
    private static void collectErrors(CommandLine line) {
        line.getCommandSpec().parser().collectErrors(true);
        line.getSubcommands().values().forEach(CursorContext::collectErrors);
    }

    /**
     * Returns the option whose value is missing. The option must match the last word, because picocli also reports
     * omitted required options as missing.
     */
    private static Optional<OptionSpec> findPendingOption(ParseResult parsed, String last) {
        return parsed.errors().stream()
                .flatMap(error -> error instanceof MissingParameterException missing
                        ? missing.getMissing().stream()
                        : Stream.empty())
                .flatMap(missing -> missing instanceof OptionSpec option ? Stream.of(option) : Stream.empty())
                .filter(option -> Arrays.stream(option.names()).anyMatch(name -> endsWith(last, name)))
                .findFirst();
    }

    /** Handles combined short options: {@code -qf} ends with {@code -f}. */
    private static boolean endsWith(String word, String option) {
        boolean shortOptions = word.startsWith("-") && !word.startsWith("--") && option.length() == 2;
        return shortOptions ? word.endsWith(option.substring(1)) : word.equals(option);
    }
}
