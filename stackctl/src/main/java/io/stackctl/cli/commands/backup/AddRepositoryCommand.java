package io.stackctl.cli.commands.backup;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.transfer.TransferProgress;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.spec.backup.BackupPolicy;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl backup repository add}. */
@Command(
        description = "Add a restic repository, and create it if the location has none",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl backup repository add offsite s3:https://s3.example.com/backups",
            "  stackctl backup repository add --schedule @daily --keep daily=14 nas /mnt/backups",
            "",
            "Keep the passphrase and the credentials outside the cluster. Without them, a lost cluster cannot be restored."
        })
public final class AddRepositoryCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the repository")
    private String name = "";

    @Parameters(
            index = "1",
            paramLabel = "LOCATION",
            description = "Location in restic's syntax, which every node must be able to reach")
    private String location = "";

    @Mixin
    private final RepositorySettings settings = new RepositorySettings();

    @Mixin
    private final AccessOptions access = new AccessOptions();

    @Mixin
    private final PassphraseOption passphrase = new PassphraseOption();

    @Option(
            names = "--replace",
            description = "Replace the location and credentials of an existing repository, and keep its other settings")
    private boolean replace;

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress progress output")
    private boolean quiet;

    public AddRepositoryCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try {
            BackupPolicy.checkRepositoryName(name);
        } catch (IllegalArgumentException invalid) {
            throw CommandException.error(String.valueOf(invalid.getMessage()));
        }
        var mode = settings.mode();
        try (var client = context.connect();
                var progress = new TransferProgress(context, quiet, 0)) {
            // Validate before prompting for the credentials and the passphrase.
            var existing = client.backups().describe().repository(name);
            if (existing.isPresent() && !replace) {
                throw CommandException.error(
                        "repository " + name + " already exists; use --replace to change its credentials");
            }
            var policy = settings.policy(existing.flatMap(BackupRepository::defaultPolicy));
            client.backups()
                    .addRepository(
                            name,
                            access.read(context, location, passphrase, true),
                            mode.or(() -> existing.map(BackupRepository::mode))
                                    .orElse(BackupRepository.Mode.READ_WRITE),
                            policy,
                            replace,
                            progress);
            if (existing.isPresent() && (mode.isPresent() || settings.changesPolicy())) {
                // In a replacement, the manager cannot tell --read-write and --schedule none from absent options.
                client.backups().updateRepository(name, mode, Optional.of(policy.orElse("")));
            }
            progress.step(
                    "Keep the passphrase and the credentials outside the cluster: restoring a lost cluster needs both.");
        }
        context.printLine(name);
        return ExitCode.SUCCESS.number();
    }
}
