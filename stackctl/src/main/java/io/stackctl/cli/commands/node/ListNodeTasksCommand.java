package io.stackctl.cli.commands.node;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.NodeNames;
import io.stackctl.cli.framework.TaskListOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl node ps}. */
@Command(
        description = "List tasks running on one or more nodes, defaults to current node",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl node ps", "  stackctl node ps -f desired-state=running worker1"})
public final class ListNodeTasksCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "0..*", paramLabel = "NODE", description = "Node IDs or hostnames (default: self)")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final TaskListOptions options = new TaskListOptions();

    public ListNodeTasksCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var printer = options.printer(context, TaskListOptions.History.SHOWN);
        try (var client = context.connect()) {
            var lookup = NodeNames.of(client.nodes(), names.isEmpty() ? List.of("self") : names);
            if (!lookup.found().isEmpty()) {
                var ids = lookup.found().stream().map(node -> node.id().value()).toList();
                context.print(printer.print(client, client.tasksOn(ids)));
            }
            lookup.failOnErrors(context);
        }
        return ExitCode.SUCCESS.number();
    }
}
