package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.framework.TaskListOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl ps}. */
@Command(
        description = "List the tasks in the stack",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl ps demo",
            "  stackctl ps --filter desired-state=running --no-trunc demo",
            "",
            "Error messages are never truncated. On a terminal, IDs are truncated unless you pass --no-trunc."
        })
public final class ListTasksCommand implements Callable<Integer>, ProjectCommand {
    private final CommandContext context;

    private String stack = "";

    @Mixin
    private final TaskListOptions options = new TaskListOptions();

    @Option(
            names = {"-a", "--all"},
            description = "Also show the earlier tasks of a project")
    private boolean all;

    private boolean fromProject;

    public ListTasksCommand(CommandContext context) {
        this.context = context;
    }

    /** This is a setter because a reflective method call costs less startup time than reflective field access. */
    @Parameters(paramLabel = "STACK", description = "Name of the stack")
    void setStack(String name) {
        stack = name;
    }

    @Override
    public boolean defaultToProjectStack() throws CommandException {
        var project = LocalProject.stack(context);
        project.ifPresent(name -> stack = name);
        fromProject = true;
        return project.isPresent();
    }

    @Override
    public Integer call() throws Exception {
        StackNames.check(stack);
        var printer = options.printer(context, all ? TaskListOptions.History.SHOWN : TaskListOptions.History.HIDDEN);
        try (var client = context.connect()) {
            var tasks = client.tasks(Optional.of(stack), List.of());
            if (tasks.services().isEmpty() && fromProject) {
                LocalProject.requireDeployed(client, stack);
            } else if (tasks.services().isEmpty()) {
                var service = LocalProject.expand(context, client, stack);
                if (service.isPresent()) {
                    context.print(printer.print(client, client.tasks(Optional.empty(), List.of(service.get()))));
                    return ExitCode.SUCCESS.number();
                }
            }
            var list = printer.print(client, tasks);
            if (list.isEmpty() && isStopped(client)) {
                context.printNotice("stack " + stack + " is stopped; start it with: "
                        + context.onSameCluster("stackctl start " + stack));
                return ExitCode.SUCCESS.number();
            }
            if (list.isEmpty()) {
                throw CommandException.error("nothing found in stack: " + stack + StackNames.didYouMean(client, stack));
            }
            context.print(list);
        }
        return ExitCode.SUCCESS.number();
    }

    private boolean isStopped(ClusterClient client) throws ClusterException, InterruptedException {
        var services = client.services(Optional.of(stack), List.of()).services();
        return !services.isEmpty()
                && services.stream().allMatch(service -> service.service().stopped());
    }
}
