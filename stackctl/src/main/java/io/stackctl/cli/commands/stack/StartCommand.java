package io.stackctl.cli.commands.stack;

import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.plan.ServiceOperations.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl start} and {@code stackctl service start}. */
@Command(
        description = "Start stopped stacks or services and wait until their tasks are serving",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl start demo",
            "  stackctl start demo_worker demo_mail",
            "",
            "Each service returns to its previous replica count, unless it was scaled while stopped."
        })
public final class StartCommand implements Callable<Integer>, ProjectCommand {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "STACK|SERVICE", description = "Stack names, or service names or IDs")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    private boolean fromProject;

    public StartCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public boolean defaultToProjectStack() throws CommandException {
        var project = LocalProject.stack(context);
        project.ifPresent(name -> names = List.of(name));
        fromProject = true;
        return project.isPresent();
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            if (fromProject) {
                LocalProject.requireDeployed(client, names.getFirst());
            }
            var started = client.operations()
                    .operate(
                            Operation.START,
                            fromProject ? names : LocalProject.stacksOrServices(context, client, names));
            OperationProgress.printResult(context, started, "Starting", "is already started");
            if (wait.detach) {
                return ExitCode.SUCCESS.number();
            }
            return OperationProgress.await(context, client, wait, OperationProgress.targets(started, "start"));
        }
    }
}
