package io.stackctl.cli.commands.service;

import io.stackctl.cli.build.ProjectImages;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.StackLock;
import io.stackctl.cli.compose.PreparedDeploy;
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
import io.stackctl.plan.StackPlan;
import io.stackctl.wire.LockHolder;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A partial deploy that must succeed before {@code run} starts its command. */
record RunDeploy(CommandContext context, ClusterClient client, String stack) {
    private static final String NOT_STARTED = "the command was not started";

    StackLock lock() throws Exception {
        return client.lock(
                List.of(stack),
                StackInput.author(context),
                LockHolder.DEPLOY,
                Limits.LOCK_TIMEOUT,
                holder -> context.printNotice("waiting: " + holder));
    }

    /** Builds and uploads, unless the deploy would be refused. See {@link EarlyGate} for {@code isSubmitted}. */
    PreparedDeploy build(PreparedDeploy prepared, Predicate<StackPlan> isSubmitted) throws Exception {
        var gate = prepared.earlyGate(
                client, attempt -> AcceptOption.submitFile(context, NOT_STARTED, attempt), isSubmitted);
        return prepared.buildAndUpload(context, client, ProjectImages.Delivery.CLUSTER, false, Optional.of(gate));
    }

    /** Returns once the deploy, which is for {@code service}, has rolled out. */
    void apply(PreparedDeploy prepared, StackLock lock, String service) throws Exception {
        Requests.Deploy request = prepared.withInputs(client).request();
        var result = AcceptOption.submitFile(
                context,
                NOT_STARTED,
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
            throw CommandException.error(NOT_STARTED + ", because the deploy for " + service + " failed");
        }
    }
}
