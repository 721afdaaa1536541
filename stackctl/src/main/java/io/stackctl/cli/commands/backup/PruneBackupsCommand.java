package io.stackctl.cli.commands.backup;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.transfer.TransferProgress;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code stackctl backup prune}. */
@Command(
        description = "Delete the backups that the retention policy does not keep",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl backup prune"})
public final class PruneBackupsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(names = "--repository", paramLabel = "REPOSITORY", description = "Prune only this repository")
    private String repository = "";

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress progress output")
    private boolean quiet;

    public PruneBackupsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect();
                var progress = new TransferProgress(context, quiet, 0)) {
            client.backups().prune(SelectorOptions.ifGiven(repository), progress);
        }
        return ExitCode.SUCCESS.number();
    }
}
