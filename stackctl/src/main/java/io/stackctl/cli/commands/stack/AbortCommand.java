package io.stackctl.cli.commands.stack;

import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.progress.Expectation;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cli.wait.DeployWait;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl abort}. */
@Command(
        description = "Abort a deploy that is still in progress or paused, such as a canary, and wait for the stack "
                + "to converge",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl abort demo",
            "",
            "The services that the deploy changed return to the last converged revision; only tasks of the "
                    + "new version are replaced.",
            "Replica counts set with 'service scale' and manual changes to other services are kept.",
            "To undo a deploy that has already finished, use stackctl rollback."
        })
public final class AbortCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "STACK", description = "Name of the stack")
    private String stack = "";

    @Option(
            names = "--allow-pending",
            description = "Abort even if no known node can run some tasks of the earlier revision")
    private boolean allowPending;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final LockOption lockOption = new LockOption();

    public AbortCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        StackNames.check(stack);
        var printer = wait.printer(context, stack);
        try (var client = context.connect();
                var lock = lockOption.acquire(
                        context,
                        client,
                        List.of(stack),
                        "abort",
                        text -> printer.showMessage(text, context.clock().instant()))) {
            var found = client.stacks().stream()
                    .map(summary -> summary.stack())
                    .filter(candidate -> candidate.name().equals(stack))
                    .findFirst()
                    .orElseThrow(() -> CommandException.error("nothing found in stack: " + stack));
            var revision = unfinishedRevision(found);
            var message = "aborted revision " + revision.number();
            var started = client.rollback(stack, 0, StackInput.author(context), message, allowPending, lock);
            RollbackText.lines(client, stack, started)
                    .forEach(line -> printer.showMessage(line, context.clock().instant()));
            DataLossText.print(started.dataLoss(), context, wait, printer);
            if (wait.detach) {
                return ExitCode.SUCCESS.number();
            }
            var expected = Expectation.of(started).forRollback();
            return new DeployWait(
                            context, client, new AwaitedStack(stack, "abort"), expected, printer, wait.timeLimit())
                    .run()
                    .number();
        }
    }

    private static StackRevision unfinishedRevision(Stack stack) throws CommandException {
        var revision = stack.current()
                .orElseThrow(() -> CommandException.error("stack " + stack.name() + " has never been deployed"));
        return switch (revision.result()) {
            case ROLLING, PAUSED -> revision;
            case SETTLED, FAILED, SUPERSEDED ->
                throw CommandException.error("nothing to abort: revision " + revision.number() + " of " + stack.name()
                        + " has already finished; to undo it, run: "
                        + (revision.number() > 1 ? "stackctl rollback " : "stackctl rm ") + stack.name());
        };
    }
}
