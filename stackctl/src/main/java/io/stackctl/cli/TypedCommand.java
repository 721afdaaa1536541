package io.stackctl.cli;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandHint;
import io.stackctl.cli.framework.GlobalOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Reads the user's command line with the command's own parser, so that a hint can restate it. */
final class TypedCommand {
    private TypedCommand() {}

    /** The line may have too few or too many operands. Unknown options are left out. */
    static CommandHint parse(CommandContext context, String... line) {
        // Parsing sets the global options, so it gets its own.
        var unused = new CommandContext(
                context.terminal(), context.environment(), context.clock(), context.connector(), new GlobalOptions());
        CommandLine parser = Stackctl.createParser(unused, line);
        collectErrors(parser);
        var command = new ArrayList<String>();
        var options = new ArrayList<CommandHint.Option>();
        var operands = new ArrayList<String>();
        int position = 0;
        for (ParseResult level = parser.parseArgs(line); level != null; level = level.subcommand()) {
            options.addAll(options(level, List.of(line)));
            level.matchedPositionals().stream()
                    .distinct()
                    .forEach(each -> operands.addAll(each.originalStringValues()));
            level.unmatched().stream().filter(word -> !word.startsWith("-")).forEach(operands::add);
            if (level.hasSubcommand()) {
                // An alias is kept, because `up` and `down` differ from `deploy` and `rm`.
                position = CommandTree.skipOptions(line, position);
                command.add(line[position++]);
            }
        }
        return new CommandHint(Map.of(), command, options, operands);
    }

    private static void collectErrors(CommandLine parser) {
        parser.getCommandSpec().parser().collectErrors(true);
        parser.getSubcommands().values().forEach(TypedCommand::collectErrors);
    }

    private static List<CommandHint.Option> options(ParseResult level, List<String> line) {
        var options = new ArrayList<CommandHint.Option>();
        var occurrences = new HashMap<ArgSpec, Integer>();
        for (OptionSpec option : level.matchedOptions()) {
            int index = occurrences.merge(option, 1, Integer::sum) - 1;
            String name = spelling(option, line);
            List<String> values = option.originalStringValues();
            List<String> words;
            if (option.arity().min() > 0) {
                words = List.of(name, values.get(index));
            } else {
                // Of a flag's occurrences, the last one counts.
                String value = values.isEmpty() ? "true" : values.getLast();
                words = List.of(value.equalsIgnoreCase("true") ? name : option.longestName() + "=" + value);
            }
            options.add(new CommandHint.Option(option.longestName(), words));
        }
        return options;
    }

    /** The parser does not record which of an option's names was typed, and any of them is correct. */
    private static String spelling(OptionSpec option, List<String> line) {
        for (String name : option.names()) {
            if (line.stream().anyMatch(word -> word.equals(name) || word.startsWith(name + "="))) {
                return name;
            }
        }
        return option.shortestName();
    }
}
