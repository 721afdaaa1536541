package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.DisasterRecoveryClient;
import io.stackctl.cli.commands.backup.AccessOptions;
import io.stackctl.cli.commands.backup.PassphraseOption;
import io.stackctl.cli.commands.backup.SelectorOptions;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code cluster restore --repository}. */
final class RepositoryRestoreOptions {
    @Option(
            names = "--repository",
            paramLabel = "LOCATION",
            description =
                    "Restore the cluster, its images and its volumes from this restic repository instead of a file")
    private String location = "";

    @Mixin
    private final AccessOptions access = new AccessOptions();

    @Option(
            names = "--cluster",
            paramLabel = "ID",
            description =
                    "Start of the ID of the cluster to restore, if the repository has several; ID/LINE selects one copy of a cluster")
    private String cluster = "";

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "Ignore backups after this time: RFC 3339, a local date with an optional time (2026-01-02 15:04), or a duration ago (90m, 2d)")
    private Optional<String> at = Optional.empty();

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Restore no volume until this many nodes are ready (default: 1, or those of --install)")
    private Optional<Integer> nodes = Optional.empty();

    @Option(
            names = "--keep-workers",
            description = "Keep the workers and their volumes, because only the managers were lost")
    private boolean keepWorkers;

    @Option(
            names = "--read-only",
            description = "Never write to the repositories, as for a test restore while the original cluster runs")
    boolean readOnly;

    @Option(
            names = {"-d", "--detach"},
            description = "Exit without waiting for the volumes and services")
    boolean detach;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "Maximum time to wait for the volumes and services; 0 waits indefinitely (default: 10m after a restore last ran without an error)")
    Optional<Duration> timeout = Optional.empty();

    void check(boolean hasFile) throws CommandException {
        if (hasFile != location.isEmpty()) {
            throw CommandException.error("specify either a backup FILE or --repository LOCATION");
        }
        if (hasFile
                && (access.isSpecified()
                        || !cluster.isEmpty()
                        || at.isPresent()
                        || nodes.isPresent()
                        || keepWorkers
                        || readOnly)) {
            throw CommandException.error(
                    "--credentials-file, --cacert, --cluster, --at, --nodes, --keep-workers and --read-only need --repository");
        }
        if (nodes.orElse(1) < 1) {
            throw CommandException.error("--nodes must be 1 or more");
        }
    }

    DisasterRecoveryClient.RepositorySource read(CommandContext context, PassphraseOption passphrase, int defaultNodes)
            throws CommandException {
        var time = SelectorOptions.time(at, context.clock().instant());
        return new DisasterRecoveryClient.RepositorySource(
                access.read(context, location, passphrase, false),
                cluster,
                time,
                nodes.orElse(defaultNodes),
                keepWorkers,
                readOnly);
    }
}
