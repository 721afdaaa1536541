package io.stackctl.cli.commands.service;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.TaskListOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl service ps}. */
@Command(
        description = "List the tasks of one or more services, including each slot's task history",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl service ps redis", "  stackctl service ps -f desired-state=running redis"})
public final class ListServiceTasksCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "SERVICE", description = "Service names or IDs")
    private List<String> services = new ArrayList<>();

    @Mixin
    private final TaskListOptions options = new TaskListOptions();

    public ListServiceTasksCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var printer = options.printer(context, TaskListOptions.History.SHOWN);
        try (var client = context.connect()) {
            var tasks = client.tasks(Optional.empty(), services);
            context.print(printer.print(client, tasks));
            ServiceNames.failIfMissing(context, client, tasks.notFound());
        }
        return ExitCode.SUCCESS.number();
    }
}
