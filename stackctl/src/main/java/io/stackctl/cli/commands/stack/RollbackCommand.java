package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.GitRevision;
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
import io.stackctl.release.RollbackPurpose;
import io.stackctl.release.Rollbacks;
import io.stackctl.wire.LockHolder;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
            "Repeating a rollback changes nothing. To go further back, or to return to a release that was rolled back, use --to N.",
            "Without --to, the command declines shortly after your deploy was refused. With CI set, it undoes only a failed "
                    + "release or one of the job's commit; a job that a person starts should use --to previous.",
            "A rollback that would bring back a secret or password that a converged release replaced is refused until you "
                    + "pass --keep-secrets or --accept.",
            "Exit codes: 0 converged; 4 failed; 5 timed out; 6 tasks cannot be placed; 7 stack locked or "
                    + "rollback superseded; 8 declined, or a hazard was not accepted; 130 interrupted."
        })
public final class RollbackCommand implements Callable<Integer>, ProjectCommand, GroupedOptions {
    private static final String PREVIOUS = "previous";

    private final CommandContext context;

    @Parameters(paramLabel = "STACK", description = "Name of the stack")
    private String stack = "";

    @Option(
            names = "--to",
            paramLabel = "N|previous",
            description =
                    "Revision to restore; previous is the one before the latest release, and spares upgraded data")
    private @Nullable String target;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "Message to record in the stack's history")
    private String message = "";

    @Option(names = "--allow-pending", description = "Roll back even if no known node can run some tasks")
    private boolean allowPending;

    @Option(
            names = "--keep-secrets",
            description = "Keep the current secrets and passwords, instead of restoring the earlier ones")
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
        long targetRevision = targetRevision();
        try (var client = context.connect()) {
            // This comes before the wait for the lock, because its holder may roll back or deploy meanwhile.
            Optional<StackRevision> seen =
                    targetRevision > 0 ? Optional.empty() : client.stack(stack).flatMap(Stack::current);
            RollbackIntent intent = intent(targetRevision, seen);
            var options = new RollbackOptions(allowPending, keepSecrets, accept.given(), purpose(seen));
            return new RollbackRun(context, wait, lockOption, stack, LockHolder.ROLLBACK)
                    .run(
                            client,
                            lock -> client.rollback(stack, intent, StackInput.author(context), message, options, lock))
                    .number();
        } catch (ClusterException failure) {
            if (failure.reason() != ClusterException.Reason.HAZARD) {
                throw failure;
            }
            throw failure.hazards().isEmpty()
                    ? RollbackRun.declined(context, String.valueOf(failure.getMessage()), failure.details())
                    : AcceptOption.refusal(context, failure.hazards());
        }
    }

    /** 0 unless {@code --to} has a number. */
    private long targetRevision() throws CommandException {
        if (target == null || target.equals(PREVIOUS)) {
            return 0;
        }
        if (!target.matches("[1-9]\\d{0,17}")) {
            throw CommandException.error("--to must be previous, or a revision number as shown by stackctl history");
        }
        return Long.parseLong(target);
    }

    private static RollbackIntent intent(long targetRevision, Optional<StackRevision> current) {
        if (targetRevision > 0) {
            return new RollbackIntent.ToRevision(targetRevision);
        }
        return current.<RollbackIntent>map(
                        seen -> new RollbackIntent.BackFrom(seen.number(), Rollbacks.isUnfinished(seen)))
                .orElseGet(RollbackIntent.Back::new);
    }

    private RollbackPurpose purpose(Optional<StackRevision> current) {
        if (PREVIOUS.equals(target)) {
            return new RollbackPurpose.Previous();
        }
        if (current.isPresent()
                && new FailedDeploys(context).hasOneSince(stack, current.get().at())) {
            return new RollbackPurpose.RefusedDeploy();
        }
        return context.isPipeline()
                ? new RollbackPurpose.OwnRelease(GitRevision.ofJob(context))
                : new RollbackPurpose.Latest();
    }
}
