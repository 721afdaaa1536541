package io.stackctl.cli.commands.backup;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ListOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stackctl backup repository ls}. */
@Command(
        description = "List the backup repositories",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl backup repository ls"})
public final class ListRepositoriesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ListOptions list = new ListOptions();

    public ListRepositoriesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var listing = list.listing(BackupRows.REPOSITORIES);
        try (var client = context.connect()) {
            context.print(listing.print(client.backups().describe().repositories().stream()
                    .map(BackupRows::of)
                    .toList()));
        }
        return ExitCode.SUCCESS.number();
    }
}
