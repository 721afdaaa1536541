package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.GroupedOptions;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.release.RollbackIntent;
import io.stackctl.release.Rollbacks;
import io.stackctl.wire.LockHolder;
import java.util.Optional;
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
            "Data in volumes stays as it is, so a database migration is not undone.",
            "Repeating a rollback changes nothing, and neither does a rollback shortly after your deploy was refused. "
                    + "To go further back, or to return to a release that was rolled back, use --to.",
            "A rollback that would bring back a secret that a converged release replaced is refused until you "
                    + "pass --keep-secrets or --accept.",
            "Exit codes: 0 converged; 4 failed; 5 timed out; 6 tasks cannot be placed; 7 stack locked or "
                    + "rollback superseded; 8 a hazard was not accepted; 130 interrupted."
        })
public final class RollbackCommand implements Callable<Integer>, ProjectCommand, GroupedOptions {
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

    @Option(
            names = "--keep-secrets",
            description = "Keep the current values of secrets, instead of restoring the earlier ones")
    private boolean keepSecrets;

    @Mixin
    private final AcceptOption accept = new AcceptOption();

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
        try (var client = context.connect()) {
            // This comes before the wait for the lock, because its holder may roll back or deploy meanwhile.
            Optional<StackRevision> seen =
                    targetRevision > 0 ? Optional.empty() : client.stack(stack).flatMap(Stack::current);
            RollbackIntent intent = intent(seen);
            var options = new RollbackOptions(allowPending, keepSecrets, accept.given(), followsFailedDeploy(seen));
            return new RollbackRun(context, wait, lockOption, stack, LockHolder.ROLLBACK)
                    .run(
                            client,
                            lock -> client.rollback(stack, intent, StackInput.author(context), message, options, lock))
                    .number();
        } catch (ClusterException failure) {
            throw failure.hazards().isEmpty() ? failure : AcceptOption.refusal(context, failure.hazards());
        }
    }

    private RollbackIntent intent(Optional<StackRevision> current) {
        if (targetRevision > 0) {
            return new RollbackIntent.ToRevision(targetRevision);
        }
        return current.<RollbackIntent>map(
                        seen -> new RollbackIntent.BackFrom(seen.number(), Rollbacks.isUnfinished(seen)))
                .orElseGet(RollbackIntent.Back::new);
    }

    private boolean followsFailedDeploy(Optional<StackRevision> current) {
        return current.isPresent()
                && new FailedDeploys(context).hasOneSince(stack, current.get().at());
    }
}
