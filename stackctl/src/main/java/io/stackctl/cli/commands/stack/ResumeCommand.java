package io.stackctl.cli.commands.stack;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.plan.ServiceOperations.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl service resume}. */
@Command(
        description = "Resume paused rolling updates and wait for the services to converge",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl service resume demo_web",
            "",
            "This also resumes an update that was paused because tasks failed; the update continues with "
                    + "the remaining tasks."
        })
public final class ResumeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "SERVICE|STACK", description = "Stack names, or service names or IDs")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public ResumeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            var result = client.operations().operate(Operation.RESUME, names);
            OperationProgress.printResult(context, result, "Resuming", "");
            return wait.detach
                    ? ExitCode.SUCCESS.number()
                    : OperationProgress.await(context, client, wait, OperationProgress.targets(result, "update"));
        }
    }
}
