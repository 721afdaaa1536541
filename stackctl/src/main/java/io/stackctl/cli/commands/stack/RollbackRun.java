package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.StackLock;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cli.wait.DeployWait;
import io.stackctl.cli.wait.WaitOptions;
import java.util.List;
import java.util.function.Consumer;

/** The steps that {@code rollback} and {@code abort} share. {@code command} is the name of one of them. */
record RollbackRun(CommandContext context, WaitOptions options, LockOption lockOption, String stack, String command) {
    interface Request {
        Responses.RollbackResult send(StackLock lock) throws CommandException, ClusterException, InterruptedException;
    }

    ExitCode run(ClusterClient client, Request request)
            throws CommandException, ClusterException, InterruptedException {
        var printer = options.printer(context, stack);
        Consumer<String> show =
                text -> printer.showMessage(text, context.clock().instant());
        try (var lock = lockOption.acquire(context, client, List.of(stack), command, show)) {
            Responses.RollbackResult result = request.send(lock);
            Responses.DeployResult started = result.started();
            RollbackText.lines(client, stack, result).forEach(show);
            DataLossText.print(started.dataLoss(), context, options, printer);
            if (options.detach) {
                return ExitCode.SUCCESS;
            }
            return new DeployWait(
                            context,
                            client,
                            new AwaitedStack(stack, command),
                            result.expectation(),
                            printer,
                            options.rolloutTimeout())
                    .run();
        }
    }
}
