package io.stackctl.cli.commands.backup;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cluster.BackupRepository;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl backup repository update}. */
@Command(
        description = "Change a repository's default schedule or its mode",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl backup repository update --schedule @hourly offsite",
            "  stackctl backup repository update --schedule none --read-only offsite",
            "",
            "Settings that are not given keep their values."
        })
public final class UpdateRepositoryCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "REPOSITORY", description = "Name of the repository")
    private String name = "";

    @Mixin
    private final RepositorySettings settings = new RepositorySettings();

    public UpdateRepositoryCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var mode = settings.mode();
        if (mode.isEmpty() && !settings.changesPolicy()) {
            throw CommandException.error("nothing to change; give an option such as --schedule or --read-only");
        }
        try (var client = context.connect()) {
            var before = client.backups().describe();
            var existing =
                    before.repository(name).orElseThrow(() -> CommandException.error("no such repository: " + name));
            client.backups()
                    .updateRepository(
                            name,
                            mode,
                            settings.changesPolicy()
                                    ? Optional.of(settings.policy(existing.defaultPolicy())
                                            .orElse(""))
                                    : Optional.empty());
            if (mode.equals(Optional.of(BackupRepository.Mode.READ_ONLY))) {
                RepositoryLoss.warning(before, name).ifPresent(warning -> context.printNotice("WARNING: " + warning));
            }
        }
        context.printLine(name);
        return ExitCode.SUCCESS.number();
    }
}
