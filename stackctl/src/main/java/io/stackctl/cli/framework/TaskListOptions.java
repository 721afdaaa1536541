package io.stackctl.cli.framework;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.listing.EarlierTasks;
import io.stackctl.cli.listing.ImageCommits;
import io.stackctl.cli.listing.NodeConditions;
import io.stackctl.cli.listing.OutOfSyncNodes;
import io.stackctl.cli.listing.TaskRows;
import io.stackctl.cli.output.Listing;
import io.stackctl.cli.output.Output;
import io.stackctl.cli.progress.NextRuns;
import io.stackctl.report.HeldUpdates;
import io.stackctl.report.ServiceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The filter and format options of task lists. */
public final class TaskListOptions {
    @Option(names = "--no-resolve", description = "Do not map IDs to Names")
    private boolean noResolve;

    @Option(names = "--no-trunc", description = "Do not truncate output, and show image digests")
    private boolean noTruncation;

    @Mixin
    private final FormatOptions format = new FormatOptions();

    @Mixin
    private final QuietOption quiet = new QuietOption();

    @Option(
            names = {"-f", "--filter"},
            paramLabel = "NAME=VALUE",
            description = "Filter tasks by id, name, node or desired-state")
    private List<String> filterFlags = new ArrayList<>();

    /** Formats the tasks in a response; returns an empty string if no task matches. */
    public interface Printer {
        String print(ClusterClient client, Responses.Tasks tasks) throws ClusterException, InterruptedException;
    }

    /** Whether the default table shows a project's earlier tasks. Filters and other formats, which scripts use, always show them. */
    public enum History {
        SHOWN,
        HIDDEN
    }

    /** Validates the flags before any request is sent. */
    public Printer printer(CommandContext context, History history) throws CommandException {
        var filters = TaskRows.filters(filterFlags);
        Output output = format.output();
        var listing = new Listing(TaskRows.LAYOUT, output, quiet.quiet);
        var options = new TaskRows.Options(
                context.terminal().outIsTerminal() && !noTruncation,
                noTruncation,
                !noResolve,
                output instanceof Output.Table,
                context.clock().instant());
        boolean isDefaultTable = output instanceof Output.Table(var template) && template.isEmpty() && !quiet.quiet;
        boolean hidesHistory = history == History.HIDDEN && isDefaultTable && filterFlags.isEmpty();
        return (client, tasks) -> {
            var resolvedFilters = filters.has("node", NodeNames.SELF)
                    ? filters.replace("node", NodeNames.SELF, client.nodes().self())
                    : filters;
            Set<String> omitted = hidesHistory ? EarlierTasks.of(tasks.services()) : Set.of();
            ImageCommits commits = isDefaultTable && ImageCommits.appliesTo(tasks.services())
                    ? ImageCommits.of(client.stacks().stream()
                            .map(summary -> summary.stack())
                            .toList())
                    : ImageCommits.NONE;
            var rows = TaskRows.of(tasks, resolvedFilters, options, omitted, commits);
            // Warn about quarantines in every output format, because the cluster is not reconciling the listed tasks.
            ServiceState.quarantines(tasks.services())
                    .forEach(quarantine -> context.printNotice("WARNING: " + quarantine.explanation()));
            if (isDefaultTable) {
                TaskRows.warnings(tasks, resolvedFilters, options)
                        .forEach(warning -> context.printNotice("WARNING: " + warning.names() + ": " + warning.text()));
                OutOfSyncNodes.warnings(tasks.nodes()).forEach(context::printNotice);
                NodeConditions.warnings(tasks.nodes(), tasks.services()).forEach(context::printNotice);
                HeldUpdates.notes(tasks.services()).forEach(context::printNotice);
                NextRuns.notes(tasks.services(), context.clock().instant()).forEach(context::printNotice);
            }
            return rows.isEmpty() ? "" : listing.print(rows);
        };
    }
}
