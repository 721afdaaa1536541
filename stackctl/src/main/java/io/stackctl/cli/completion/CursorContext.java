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
 * @param arguments the number of its positional arguments so far
 * @param waiting the option whose value comes next
 * @param free whether further options belong to a command that this command runs
 * @param lost whether an earlier word was not recognized
 */
record CursorContext(CommandSpec command, int arguments, Optional<OptionSpec> waiting, boolean free, boolean lost) {
    static CursorContext after(List<String> words, CommandLine line) {
        collectErrors(line);
        var read = line.parseArgs(words.toArray(String[]::new));
        while (read.hasSubcommand()) {
            read = read.subcommand();
        }
        int arguments = read.matchedPositionals().stream()
                .distinct()
                .mapToInt(argument -> argument.originalStringValues().size())
                .sum();
        boolean lost = read.unmatched().stream().anyMatch(word -> !word.startsWith("-"));
        return new CursorContext(
                read.commandSpec(),
                arguments,
                words.isEmpty() ? Optional.empty() : waiting(read, words.getLast()),
                arguments > 0 && read.commandSpec().parser().stopAtPositional(),
                lost);
    }

    /** An incomplete line has errors, so the parser collects them and continues. */
    private static void collectErrors(CommandLine line) {
        line.getCommandSpec().parser().collectErrors(true);
        line.getSubcommands().values().forEach(CursorContext::collectErrors);
    }

    /**
     * Returns the option whose value is missing. Omitted required options are also reported as missing, but they do not
     * match the last word.
     */
    private static Optional<OptionSpec> waiting(ParseResult read, String last) {
        return read.errors().stream()
                .flatMap(error -> error instanceof MissingParameterException missing
                        ? missing.getMissing().stream()
                        : Stream.empty())
                .flatMap(missing -> missing instanceof OptionSpec option ? Stream.of(option) : Stream.empty())
                .filter(option -> Arrays.stream(option.names()).anyMatch(name -> endsWith(last, name)))
                .findFirst();
    }

    /** Handles combined short options: {@code -qf} ends with {@code -f}. */
    private static boolean endsWith(String word, String option) {
        boolean letters = word.startsWith("-") && !word.startsWith("--") && option.length() == 2;
        return letters ? word.endsWith(option.substring(1)) : word.equals(option);
    }
}
