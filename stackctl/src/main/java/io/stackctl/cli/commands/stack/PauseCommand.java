package io.stackctl.cli.commands.stack;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.plan.ServiceOperations.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl service pause}. */
@Command(
        description = "Pause the rolling update of services, so that no more tasks are replaced",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl service pause demo_web",
            "  stackctl service pause demo",
            "",
            "Task replacements already in progress are completed. A deploy that is waiting for the update "
                    + "keeps waiting."
        })
public final class PauseCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "SERVICE|STACK", description = "Stack names, or service names or IDs")
    private List<String> names = new ArrayList<>();

    public PauseCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            var result = client.operations().operate(Operation.PAUSE, names);
            OperationProgress.printResult(context, result, "Pausing", "");
            return ExitCode.SUCCESS.number();
        }
    }
}
