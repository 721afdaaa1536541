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

/** {@code stackctl promote}. */
@Command(
        description = "Promote a canary: update the remaining tasks and wait for them to converge",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl deploy -c docker-compose.yml --canary 1 demo",
            "  stackctl promote demo",
            "",
            "To discard the canary instead, use stackctl abort. The exit codes are the same as for stackctl deploy."
        })
public final class PromoteCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "STACK|SERVICE", description = "Stack names, or service names or IDs")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public PromoteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            var result = client.operations().operate(Operation.PROMOTE, names);
            OperationProgress.printResult(context, result, "Promoting", "");
            return wait.detach
                    ? ExitCode.SUCCESS.number()
                    : OperationProgress.await(
                            context, client, wait, OperationProgress.targets(result, "deploy", false));
        }
    }
}
