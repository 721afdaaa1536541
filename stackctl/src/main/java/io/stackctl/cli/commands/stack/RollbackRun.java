package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.StackLock;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.progress.ProgressPrinter;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cli.wait.DeployWait;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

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
            ExitCode code = options.detach ? ExitCode.SUCCESS : await(client, result, printer);
            if (code == ExitCode.SUCCESS && result.remainder().isPresent()) {
                var left = result.remainder().get();
                throw declined(context, "the rollback is incomplete: " + left.reason(), left.advice());
            }
            return code;
        }
    }

    /** The failure of a rollback that leaves the release in place. Each line of {@code advice} ends with a command. */
    static CommandException declined(CommandContext context, String reason, List<String> advice) {
        return new CommandException(
                ExitCode.HAZARD,
                reason
                        + advice.stream()
                                .map(line -> "\n  " + context.onSameCluster(line))
                                .collect(Collectors.joining()));
    }

    private ExitCode await(ClusterClient client, Responses.RollbackResult result, ProgressPrinter printer)
            throws CommandException, ClusterException, InterruptedException {
        Responses.DeployResult started = result.started();
        var awaited = new AwaitedStack(stack, command);
        if (!started.changed() && hasNothingToRestore(client)) {
            printer.end();
            return new StopWait(context, client, options).run(awaited, started.revision(), Service::preDeploy);
        }
        return new DeployWait(context, client, awaited, result.expectation(), printer, options.rolloutTimeout()).run();
    }

    /** Whether the request has only canceled the pre-deploy commands of a first deploy, so that nothing will converge. */
    private boolean hasNothingToRestore(ClusterClient client) throws ClusterException, InterruptedException {
        return client.stack(stack)
                .filter(found -> found.settledBefore().isEmpty())
                .flatMap(Stack::current)
                .filter(revision -> revision.result() == StackRevision.Result.FAILED)
                .isPresent();
    }
}
