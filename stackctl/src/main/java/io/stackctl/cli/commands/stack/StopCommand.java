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

/** {@code stackctl stop} and {@code stackctl service stop}. */
@Command(
        description = "Stop all tasks of stacks or services and wait for them to exit",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl stop demo",
            "  stackctl stop demo_worker demo_mail",
            "",
            "Replica counts are remembered: stackctl start starts the tasks again, and so does a deploy if the whole stack is stopped.",
            "A project keeps its containers; others are removed. A stack's services keep their anonymous volumes.",
            "Networks, secrets, configs, named volumes and published ports are kept."
        })
public final class StopCommand implements Callable<Integer>, ProjectCommand {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "STACK|SERVICE", description = "Stack names, or service names or IDs")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    private boolean fromProject;

    public StopCommand(CommandContext context) {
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
            var stopped = client.operations()
                    .operate(
                            Operation.STOP,
                            fromProject ? names : LocalProject.stacksOrServices(context, client, names));
            OperationProgress.printResult(context, stopped, "Stopping", "is already stopped");
            if (wait.detach) {
                return ExitCode.SUCCESS.number();
            }
            var stopWait = new StopWait(context, client, wait);
            for (var target : OperationProgress.targets(stopped, "stop")) {
                var code = stopWait.run(target.awaited(), stopped.revision());
                if (code != ExitCode.SUCCESS) {
                    return code.number();
                }
            }
        }
        return ExitCode.SUCCESS.number();
    }
}
