package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.StackLock;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.release.RollbackIntent;
import io.stackctl.release.RollbackPurpose;
import io.stackctl.report.ServiceState;
import io.stackctl.wire.LockHolder;
import java.util.List;
import java.util.Optional;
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
public final class AbortCommand implements Callable<Integer>, ProjectCommand {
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
    public boolean defaultToProjectStack() throws CommandException {
        var project = LocalProject.stack(context);
        project.ifPresent(name -> stack = name);
        return project.isPresent();
    }

    @Override
    public Integer call() throws Exception {
        StackNames.check(stack);
        try (var client = context.connect()) {
            return new RollbackRun(context, wait, lockOption, stack, LockHolder.ABORT)
                    .run(client, lock -> abort(client, lock))
                    .number();
        }
    }

    private Responses.RollbackResult abort(ClusterClient client, StackLock lock)
            throws CommandException, ClusterException, InterruptedException {
        Stack found = client.stack(stack).orElseThrow(() -> CommandException.error("nothing found in stack: " + stack));
        String message = "aborted revision " + unfinishedRevision(client, found).number();
        return client.rollback(
                stack,
                new RollbackIntent.Abort(),
                StackInput.author(context),
                message,
                new RollbackOptions(allowPending, false, List.of(), new RollbackPurpose.Latest()),
                lock);
    }

    private static StackRevision unfinishedRevision(ClusterClient client, Stack stack)
            throws CommandException, ClusterException, InterruptedException {
        var revision = stack.current()
                .orElseThrow(() -> CommandException.error("stack " + stack.name() + " has never been deployed"));
        return switch (revision.result()) {
            case ROLLING, PAUSED -> revision;
            case SETTLED, FAILED, SUPERSEDED ->
                throw CommandException.error("nothing to abort: revision " + revision.number() + " of " + stack.name()
                        + " has already finished; " + advice(client, stack));
        };
    }

    /** The pre-deploy commands of a failed release keep running, and hold up the next deploy. */
    private static String advice(ClusterClient client, Stack stack) throws ClusterException, InterruptedException {
        List<String> jobs = client.tasks(Optional.of(stack.name()), List.of()).services().stream()
                .filter(job -> job.service().preDeploy()
                        && !job.service().removing()
                        && job.tasks().stream().anyMatch(Task::alive))
                .map(ServiceState::name)
                .toList();
        if (!jobs.isEmpty()) {
            return "to end its x-pre-deploy commands, run: stackctl service rm " + String.join(" ", jobs);
        }
        return "to undo it, run: " + (stack.revisions().getLast().number() > 1 ? "stackctl rollback " : "stackctl rm ")
                + stack.name();
    }
}
