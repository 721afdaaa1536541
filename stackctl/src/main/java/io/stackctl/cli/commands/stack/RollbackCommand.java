package io.stackctl.cli.commands.stack;

import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.progress.Expectation;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cli.wait.DeployWait;
import io.stackctl.cli.wait.WaitOptions;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl rollback}. */
@Command(
        description = "Roll back a stack to an earlier revision and wait for it to converge",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl rollback demo",
            "  stackctl rollback --to 42 -m 'checkout is slow' demo",
            "",
            "Services, their images, and their secrets and configs are rolled back together, as a new revision.",
            "Exit codes: 0 converged; 4 failed; 5 timed out; 6 tasks cannot be placed; 7 stack locked or "
                    + "rollback superseded; 130 interrupted."
        })
public final class RollbackCommand implements Callable<Integer>, ProjectCommand {
    private final CommandContext context;

    @Parameters(paramLabel = "STACK", description = "Name of the stack")
    private String stack = "";

    @Option(
            names = "--to",
            paramLabel = "N",
            description = "Revision to restore (default: the latest converged revision before the current one)")
    private long targetRevision;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "Message to record in the stack's history")
    private String message = "";

    @Option(names = "--allow-pending", description = "Roll back even if no known node can run some tasks")
    private boolean allowPending;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final LockOption lockOption = new LockOption();

    public RollbackCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public boolean defaultToProjectStack() throws CommandException {
        var project = LocalProject.stack(context);
        project.ifPresent(name -> stack = name);
        return project.isPresent();
    }

    @Override
    public Integer call() throws Exception {
        StackNames.check(stack);
        if (targetRevision < 0) {
            throw CommandException.error("--to must be a revision number, as shown by stackctl history");
        }
        var printer = wait.printer(context, stack);
        try (var client = context.connect();
                var lock = lockOption.acquire(
                        context,
                        client,
                        List.of(stack),
                        "rollback",
                        text -> printer.showMessage(text, context.clock().instant()))) {
            var started =
                    client.rollback(stack, targetRevision, StackInput.author(context), message, allowPending, lock);
            RollbackText.lines(client, stack, started)
                    .forEach(line -> printer.showMessage(line, context.clock().instant()));
            DataLossText.print(started.dataLoss(), context, wait, printer);
            if (wait.detach) {
                return ExitCode.SUCCESS.number();
            }
            var expected = Expectation.of(started).forRollback();
            return new DeployWait(context, client, new AwaitedStack(stack), expected, printer, wait.timeLimit())
                    .run()
                    .number();
        }
    }
}
