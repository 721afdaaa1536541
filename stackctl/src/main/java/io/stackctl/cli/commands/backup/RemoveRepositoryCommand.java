package io.stackctl.cli.commands.backup;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl backup repository rm}. */
@Command(
        description = "Stop using a repository, without deleting its backups",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl backup repository rm offsite",
            "",
            "The cluster forgets the passphrase and the credentials."
        })
public final class RemoveRepositoryCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "REPOSITORY", description = "Name of the repository")
    private String name = "";

    public RemoveRepositoryCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            var before = client.backups().describe();
            client.backups().removeRepository(name);
            RepositoryLoss.warning(before, name).ifPresent(warning -> context.printNotice("WARNING: " + warning));
        }
        context.printLine(name);
        return ExitCode.SUCCESS.number();
    }
}
