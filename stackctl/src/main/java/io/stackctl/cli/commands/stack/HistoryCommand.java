package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.commands.stack.RevisionChanges.Style;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ListOptions;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.framework.TerminalWidth;
import io.stackctl.cli.listing.RevisionRows;
import io.stackctl.cluster.Stack;
import io.stackctl.template.TerminalText;
import io.stackctl.template.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl history}. */
@Command(
        description = "List the retained revisions of a stack, newest first",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl history demo",
            "  stackctl history --changes demo",
            "  stackctl history -o json demo",
            "",
            "In RESULT, settled means that the deploy converged, and paused that it failed without a rollback or was paused on request."
        })
public final class HistoryCommand implements Callable<Integer>, ProjectCommand {
    private final CommandContext context;

    @Parameters(paramLabel = "STACK", description = "Name of the stack")
    private String stack = "";

    @Option(names = "--changes", description = "Show what each revision changed from the previous one")
    private boolean changes;

    @Mixin
    private final ValuesOption values = new ValuesOption();

    @Mixin
    private final ListOptions list = new ListOptions();

    public HistoryCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public boolean defaultToProjectStack() throws CommandException {
        var project = LocalProject.stack(context);
        project.ifPresent(name -> stack = name);
        return project.isPresent();
    }

    @Override
    public Integer call() throws Exception {
        StackNames.check(stack);
        var listing = changes
                ? list.listing(RevisionRows.LAYOUT, RevisionRows.WITH_CHANGES)
                : list.listing(RevisionRows.LAYOUT);
        try (var client = context.connect()) {
            var found = client.stacks().stream()
                    .map(summary -> summary.stack())
                    .filter(candidate -> candidate.name().equals(stack))
                    .findFirst();
            if (found.isEmpty()) {
                throw CommandException.error("nothing found in stack: " + stack + StackNames.didYouMean(client, stack));
            }
            context.print(
                    list.isDefault() && context.terminal().outIsTerminal()
                            ? screen(client, found.get())
                            : (changes ? listing : list.listing(RevisionRows.layout(found.get())))
                                    .print(rows(client, found.get())));
        }
        return ExitCode.SUCCESS.number();
    }

    private String screen(ClusterClient client, Stack found) throws ClusterException, InterruptedException {
        var tasks = client.tasks(Optional.of(stack), List.of());
        var report = StackReport.of(found, tasks, List.of(), context.clock().instant());
        var changed =
                RevisionChanges.of(client, found, changes ? Style.EDITS : Style.SUMMARY, values.showsValues(context));
        return new HistoryScreen(report, changed, !changes, TerminalWidth.ofOutput(context)).text();
    }

    private List<Value.Struct> rows(ClusterClient client, Stack found)
            throws CommandException, ClusterException, InterruptedException {
        var services = client.services(Optional.of(stack), List.of()).services();
        Map<Long, List<String>> changed = changes
                ? RevisionChanges.of(
                        client, found, list.isDefault() ? Style.EDITS : Style.FIELDS, values.showsValues(context))
                : Map.of();
        // The default format of the changes is not a table, so nothing else keeps each field on its line.
        UnaryOperator<String> text = changes && list.isDefault() ? TerminalText::singleLine : UnaryOperator.identity();
        return RevisionRows.of(found, services, context.clock().instant(), changed, text);
    }
}
