package io.stackctl.cli;

import io.stackctl.cli.completion.ClusterNames;
import io.stackctl.cli.completion.Completion;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code stackctl __complete}, called by the scripts that {@code stackctl completion} prints. Prints one candidate per
 * line: the word, a tab and a description.
 */
@Command(
        hidden = true,
        description = "Print completion candidates for a command line",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl __complete -- ps de",
            "",
            "The last argument is the word being completed; it may be empty."
        })
final class CompleteCommand implements Callable<Integer> {
    private static final String HELP = "help";

    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "WORD", description = "Arguments typed after \"stackctl\"")
    private List<String> words = List.of();

    CompleteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        var before = words.subList(0, words.size() - 1);
        // The arguments of "help" are completed like a command name.
        var command = !before.isEmpty() && before.getFirst().equals(HELP) ? before.subList(1, before.size()) : before;
        var line = Stackctl.createParser(context, command.toArray(String[]::new));
        // The typed arguments may select a cluster. Parsing them stores that choice in the context, so names are looked
        // up in that cluster.
        for (var candidate : Completion.of(line, command, words.getLast(), new ClusterNames(context)::lookUp)) {
            context.printLine(candidate.word() + "\t" + candidate.description());
        }
        return ExitCode.SUCCESS.number();
    }
}
