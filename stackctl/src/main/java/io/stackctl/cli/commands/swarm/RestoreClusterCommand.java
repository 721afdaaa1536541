package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.DisasterRecoveryClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.commands.backup.PassphraseOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cluster.Node;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl cluster restore}: restores a backup on this host, or on hosts that it installs. */
@Command(
        description = "Restore a cluster from a backup, on this node or on new servers",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl cluster restore --advertise-addr 192.168.1.10 stackctl-20260102-030405.backup",
            "  stackctl cluster restore --advertise-addr eth0 --repository s3:s3.example.com/backups",
            "  stackctl cluster restore --install root@a,root@b,root@c --repository s3:s3.example.com/backups",
            "",
            "Use this command when all managers are lost. The host must not be part of a cluster. The "
                    + "daemon is started if it is not running.",
            "Workers reconnect automatically if they can reach this node at a manager address that they "
                    + "already know.",
            "All other nodes, including the former managers, must leave (stackctl swarm leave --force) "
                    + "and join again.",
            "With --repository, all former nodes are removed unless --keep-workers is given, and the command waits until the volumes are restored and the services run.",
            "With a FILE, it waits only if the cluster had one node or --timeout is given.",
            "Exit codes: 4 data is missing or a service cannot start; 5 timed out."
        })
public final class RestoreClusterCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final DaemonOptions daemon = new DaemonOptions();

    @Mixin
    private final PassphraseOption passphrase = new PassphraseOption();

    @Option(
            names = "--advertise-addr",
            paramLabel = "IP|INTERFACE[:PORT]",
            description = "Address advertised to other nodes (required without --install)")
    private String advertise = "";

    @Option(
            names = "--listen-addr",
            paramLabel = "IP|INTERFACE[:PORT]",
            description = "Listen address (default: 0.0.0.0:2377)")
    private String listen = "";

    @Option(
            names = "--node",
            paramLabel = "NAME|ID",
            description =
                    "Manager in the backup that this node replaces (default: the manager on which the backup was taken)")
    private String node = "";

    @Mixin
    private final RepositoryRestoreOptions repository = new RepositoryRestoreOptions();

    @Mixin
    private final RestoreHostOptions hosts = new RestoreHostOptions();

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "Backup file to restore")
    private String file = "";

    public RestoreClusterCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        hosts.check();
        if (hosts.logins.isEmpty() && advertise.isEmpty()) {
            throw CommandException.error(
                    "specify --advertise-addr to restore on this node, or --install HOST to restore on new servers");
        }
        repository.check(!file.isEmpty());
        if (file.isEmpty()) {
            context.printNotice(
                    repository.readOnly
                            ? "The services of this drill are restored stopped. Those that you start will run with your real secrets."
                            : "Make sure that the old servers are off, or every service will run twice. For a drill, use --read-only.");
        }
        if (!hosts.logins.isEmpty()) {
            return onNewHosts().number();
        }
        if (file.isEmpty()) {
            return fromRepository().number();
        }
        try (var backup = open()) {
            var secret = passphrase.read(context, false);
            try (var connection = daemon.connectOrStart(context)) {
                var request = new DisasterRecoveryClient.Restore(secret, advertise, listen, node);
                var restored = connection.client().disasterRecovery().restore(request, backup);
                printResult(restored);
                context.terminal().flush();
                return afterFileRestore(connection.client(), restored).number();
            }
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    private interface Source {
        DisasterRecoveryClient.RestoreResult restoreOn(ClusterClient client, String address)
                throws ClusterException, IOException, InterruptedException;
    }

    /** Reads the secrets first, so that no prompt interrupts the installation. */
    private ExitCode onNewHosts() throws Exception {
        if (!advertise.isEmpty() || !listen.isEmpty() || daemon.isSpecified()) {
            throw CommandException.error(
                    "--install cannot be combined with --advertise-addr, --listen-addr, --data-dir or --docker-host; choose the network with --interface");
        }
        if (file.isEmpty()) {
            var source = repository.read(context, passphrase, hosts.logins.size());
            return installAndRestore((client, address) -> restore(client, source, address));
        }
        try (var backup = open()) {
            var secret = passphrase.read(context, false);
            return installAndRestore((client, address) -> client.disasterRecovery()
                    .restore(new DisasterRecoveryClient.Restore(secret, address, listen, node), backup));
        }
    }

    private ExitCode installAndRestore(Source source) throws CommandException, ClusterException, InterruptedException {
        var result = new AtomicReference<DisasterRecoveryClient.RestoreResult>();
        String newContext = hosts.contextName(repository.readOnly);
        boolean applied = hosts.install(context, newContext, (client, address) -> {
            try {
                var restored = source.restoreOn(client, address);
                result.set(restored);
                printResult(restored);
            } catch (IOException failure) {
                throw unreadable(failure);
            }
        });
        if (!applied) {
            return ExitCode.SUCCESS;
        }
        // Selecting a drill would send the next deploy to it instead of production.
        context.printNotice(
                repository.readOnly
                        ? "To run a command on the drill, add --context " + newContext
                        : "Before you run commands on the restored cluster, select it with: stackctl context use "
                                + newContext);
        try (var client = context.inContext(newContext).connect()) {
            var restored = Objects.requireNonNull(result.get());
            if (!file.isEmpty()) {
                return afterFileRestore(client, restored);
            }
            if (repository.detach) {
                context.printNotice(RestoreWait.FOLLOW_HINT);
                return ExitCode.SUCCESS;
            }
            return new RestoreWait(context, client, restored, repository.timeout).run();
        }
    }

    private ExitCode afterFileRestore(ClusterClient client, DisasterRecoveryClient.RestoreResult restored)
            throws ClusterException, InterruptedException {
        if (!restored.missingVolumes().isEmpty()) {
            context.printNotice("The cluster state is restored, but this host lacks the data of "
                    + String.join(", ", restored.missingVolumes()) + ". The tasks that need it wait.");
            return repository.detach ? ExitCode.SUCCESS : ExitCode.FAILED;
        }
        // A script joins the other nodes after this command, so waiting for them could never succeed.
        boolean needsOtherNodes = restored.metadata().nodes() > 1 && repository.timeout.isEmpty();
        if (repository.detach || needsOtherNodes) {
            context.printNotice(
                    "Only the cluster state is restored. When all nodes are back, check the volumes and services with: stackctl doctor");
            return ExitCode.SUCCESS;
        }
        return new RestoreWait(context, client, restored, repository.timeout).run();
    }

    private ExitCode fromRepository() throws Exception {
        var source = repository.read(context, passphrase, 1);
        try (var connection = daemon.connectOrStart(context)) {
            context.printNotice("Downloading the cluster state and the stored images");
            var restored = restore(connection.client(), source, advertise);
            printResult(restored);
            context.printLine(
                    "To add a manager to this swarm, run 'stackctl swarm join-token manager' and follow the instructions.");
            context.terminal().flush();
            if (repository.detach) {
                context.printNotice(RestoreWait.FOLLOW_HINT);
                return ExitCode.SUCCESS;
            }
            return new RestoreWait(context, connection.client(), restored, repository.timeout).run();
        }
    }

    private DisasterRecoveryClient.RestoreResult restore(
            ClusterClient client, DisasterRecoveryClient.RepositorySource source, String address)
            throws ClusterException, IOException, InterruptedException {
        return client.disasterRecovery()
                .restore(
                        new DisasterRecoveryClient.Restore(source.access().passphrase(), address, listen, node),
                        source);
    }

    private InputStream open() throws CommandException {
        try {
            return new BufferedInputStream(Files.newInputStream(Path.of(file)));
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    private CommandException unreadable(IOException failure) {
        return CommandException.error("cannot read " + file + ": " + FileErrors.reason(failure));
    }

    private void printResult(DisasterRecoveryClient.RestoreResult restored) {
        var label = restored.metadata();
        context.printLine("Cluster " + label.cluster() + " restored to its state at " + label.takenAt() + " (revision "
                + label.revision() + "): " + BackupClusterCommand.contents(label) + ".");
        if (hosts.logins.isEmpty()) {
            context.printLine("Current node (" + restored.node() + ") is its only manager.");
        }
        context.printLine("");
        if (!hosts.logins.isEmpty() && !file.isEmpty()) {
            // The new servers may have the former managers' names, and must not be told to leave.
            context.printNotice("Keep the former managers off: with their old data, they can form a second cluster.");
        } else if (!file.isEmpty()) {
            RemovedManagersNotice.printNotice(context, restored.removedManagers());
        } else if (!restored.removedManagers().isEmpty()) {
            // After a test restore, these nodes still run the original cluster, so they must not be told to leave it.
            context.printNotice(
                    "The manager is a new node, even if it has a former node's name. Former nodes that the restored cluster does not keep: "
                            + String.join(", ", restored.removedManagers()));
        }
        restored.sources().forEach(source -> context.printNotice("Restoring " + source));
        restored.warnings().forEach(warning -> context.printNotice("warning: " + warning));
        if (hosts.logins.isEmpty()) {
            JoinTokenCommand.printJoin(context, Node.Role.WORKER, restored.workerToken());
        }
        if (!restored.unlockKey().isEmpty()) {
            context.printLine("Autolock was enabled when the backup was taken, so it is enabled on this manager.");
            UnlockKeyCommand.printUnlock(context, restored.unlockKey());
        }
    }
}
