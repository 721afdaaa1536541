package io.stackctl.cli.commands.backup;

import io.stackctl.cli.client.BackupClient;
import io.stackctl.cli.client.RestoreCall;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Confirmation;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.transfer.TransferProgress;
import io.stackctl.cli.transfer.TransferSteps;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl backup restore}. */
@Command(
        description = "Restore volumes from their newest backup, or from an earlier one",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl backup restore shop",
            "  stackctl backup restore --at 2h --node node2 shop_data",
            "  stackctl backup restore --as staging shop",
            "",
            "Stops the tasks that mount the volumes, and starts them again afterwards. The replaced data is kept.",
            "On a terminal, lists the volumes and asks first."
        })
public final class RestoreBackupCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "STACK|VOLUME|SERVICE", description = "What to restore")
    private String target = "";

    @Mixin
    private final SelectorOptions selection = new SelectorOptions();

    @Option(names = "--node", paramLabel = "NODE", description = "Put the data on this node")
    private Optional<String> node = Optional.empty();

    @Option(names = "--as", paramLabel = "STACK", description = "Restore into the volumes of another stack")
    private Optional<String> asStack = Optional.empty();

    @Option(
            names = {"-d", "--detach"},
            description = "Exit without waiting for the services to run again")
    private boolean detach;

    @Option(names = "--dry-run", description = "Only show what would be restored")
    private boolean dryRun;

    @Option(
            names = "--skip-space-check",
            description = "Download even if the data seems too large for the disk, as sparse or compressed files can")
    private boolean skipSpaceCheck;

    @Option(names = "--cancel", description = "Cancel the unfinished restores instead")
    private boolean cancel;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation")
    private boolean yes;

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress progress output")
    private boolean quiet;

    public RestoreBackupCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        if (target.isBlank()) {
            throw CommandException.error("specify the stack, volume or service to restore");
        }
        if (cancel) {
            cancel();
        } else {
            restore();
        }
        return ExitCode.SUCCESS.number();
    }

    private void cancel() throws Exception {
        if (selection.isSpecified() || node.isPresent() || asStack.isPresent() || dryRun || detach || skipSpaceCheck) {
            throw CommandException.error("--cancel cannot be used with the options of a restore");
        }
        try (var client = context.connect()) {
            Confirmation.requireOnTerminal(
                    context,
                    yes,
                    "This cancels the unfinished restores of " + target
                            + ". Its tasks may then start without the data of the backup.");
            client.backups().cancelRestore(target);
        }
        context.printLine(target);
    }

    private void restore() throws Exception {
        var selector = selection.selector(context, target);
        var onNode = SelectorOptions.notBlank("--node", node);
        var stack = SelectorOptions.notBlank("--as", asStack);
        if (stack.isPresent()) {
            StackNames.check(stack.get());
        }
        try (var client = context.connect()) {
            if (onNode.equals(Optional.of("self"))) {
                onNode = Optional.of(client.nodes().self());
            }
            var restore =
                    client.backups().restore(new BackupClient.Restore(selector, onNode, stack, detach, skipSpaceCheck));
            if (dryRun) {
                restore.preview(new TransferSteps(context::printLine, context::printNotice));
                return;
            }
            if (needsConfirmation()) {
                restore.preview(new TransferSteps(context::printNotice, context::printNotice));
                Confirmation.require(context, "This stops the tasks that mount these volumes, and replaces the data.");
            }
            restoreWithProgress(restore);
        }
    }

    private void restoreWithProgress(RestoreCall restore) throws ClusterException, InterruptedException {
        var hint = "A restore that has begun continues in the cluster. Check it with: stackctl backup status";
        try (var _ = new Interruption(() -> context.printNotice("\ninterrupted. " + hint));
                var progress = new TransferProgress(context, quiet, 0)) {
            restore.run(progress);
        } catch (ClusterException failure) {
            throw failure.reason() == ClusterException.Reason.TRY_AGAIN
                    ? new ClusterException(failure.reason(), failure.getMessage() + "\n" + hint, failure.details())
                    : failure;
        }
    }

    private boolean needsConfirmation() {
        return !yes && context.terminal().inIsTerminal();
    }
}
