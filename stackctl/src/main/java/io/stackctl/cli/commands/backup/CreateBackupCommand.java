package io.stackctl.cli.commands.backup;

import io.stackctl.cli.client.BackupClient.BackupId;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.transfer.TransferProgress;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl backup now}. */
@Command(
        description = "Take a backup, and print its ID",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl backup now",
            "  stackctl backup now shop",
            "",
            "For an admin, the backup includes the cluster state and the stored images."
        })
public final class CreateBackupCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            arity = "0..1",
            paramLabel = "STACK|VOLUME|SERVICE",
            description = "What to back up (default: everything)")
    private String target = "";

    @Option(names = "--repository", paramLabel = "REPOSITORY", description = "Write only to this repository")
    private String repository = "";

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress progress output")
    private boolean quiet;

    public CreateBackupCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        BackupId id;
        try (var client = context.connect();
                var progress = new TransferProgress(context, quiet, 0)) {
            id = client.backups()
                    .create(SelectorOptions.ifGiven(target), SelectorOptions.ifGiven(repository), progress);
        }
        context.printLine(id.value());
        return ExitCode.SUCCESS.number();
    }
}
