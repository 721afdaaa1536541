package io.stackctl.cli.commands.node;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FilterOption;
import io.stackctl.cli.framework.ListOptions;
import io.stackctl.cli.listing.NodeConditions;
import io.stackctl.cli.listing.NodeRows;
import io.stackctl.cli.listing.OutOfSyncNodes;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stackctl node ls}. */
@Command(
        description = "List nodes in the swarm",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl node ls", "  stackctl node ls --filter role=manager -q"})
public final class ListNodesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ListOptions list = new ListOptions();

    @Mixin
    private final FilterOption filter = new FilterOption();

    public ListNodesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var filters = NodeRows.filters(filter.flags);
        var listing = list.listing(NodeRows.LAYOUT);
        try (var client = context.connect()) {
            var nodes = client.nodes();
            OutOfSyncNodes.warnings(nodes.nodes()).forEach(context::printNotice);
            NodeConditions.warnings(nodes.nodes()).forEach(context::printNotice);
            context.print(listing.print(NodeRows.of(nodes, filters)));
        }
        return ExitCode.SUCCESS.number();
    }
}
