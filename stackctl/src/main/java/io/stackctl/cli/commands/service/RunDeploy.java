package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.StackLock;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cli.progress.ProgressPrinters;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cli.wait.DeployWait;
import io.stackctl.cli.wait.WaitTimeout;
import io.stackctl.wire.LockHolder;
import java.util.List;
import java.util.Optional;

/** A partial deploy that must succeed before {@code run} starts its command. */
record RunDeploy(CommandContext context, ClusterClient client, String stack) {
    StackLock lock() throws Exception {
        return client.lock(
                List.of(stack),
                StackInput.author(context),
                LockHolder.DEPLOY,
                Limits.LOCK_TIMEOUT,
                holder -> context.printNotice("waiting: " + holder));
    }

    /** Returns once the request, which is for {@code service}, has rolled out. */
    void apply(Requests.Deploy request, StackLock lock, String service) throws Exception {
        var result = AcceptOption.submitFile(
                context,
                "the command was not started",
                tokens -> client.deploy(request.withSettings(request.settings().accepting(tokens)), lock));
        result.warnings().forEach(warning -> context.printNotice("WARNING: " + warning));
        var printer = ProgressPrinters.quiet(context.terminal().err(), stack);
        ExitCode code = new DeployWait(
                        context,
                        client,
                        new AwaitedStack(stack),
                        result.expectation(),
                        printer,
                        WaitTimeout.fixed(Optional.of(Limits.WAIT_TIMEOUT)))
                .ignoring(request.settings().skippedServices())
                .run();
        if (code != ExitCode.SUCCESS) {
            throw CommandException.error("the command was not started, because the deploy for " + service + " failed");
        }
    }
}
