package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.DisasterRecoveryClient;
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
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl cluster restore}: restores a backup with this host as the cluster's only manager. */
@Command(
        description = "Restore a cluster from a backup, with this node as its only manager",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl cluster restore --advertise-addr 192.168.1.10 stackctl-20260102-030405.backup",
            "",
            "Use this command when all managers are lost. The host must not be part of a cluster. The "
                    + "daemon is started if it is not running.",
            "Workers reconnect automatically if they can reach this node at a manager address that they "
                    + "already know.",
            "All other nodes, including the former managers, must leave (stackctl swarm leave --force) "
                    + "and join again."
        })
public final class RestoreClusterCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final DaemonOptions daemon = new DaemonOptions();

    @Mixin
    private final PassphraseOption passphrase = new PassphraseOption();

    @Option(
            names = "--advertise-addr",
            required = true,
            paramLabel = "IP|INTERFACE[:PORT]",
            description = "Address advertised to other nodes")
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

    @Parameters(paramLabel = "FILE", description = "Backup file to restore")
    private String file = "";

    public RestoreClusterCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var backup = open()) {
            var secret = passphrase.read(context, false);
            try (var reached = daemon.reach(context)) {
                var request = new DisasterRecoveryClient.Restore(secret, advertise, listen, node);
                printResult(reached.client().disaster().restore(request, backup));
            }
        } catch (IOException failure) {
            throw unreadable(failure);
        }
        return ExitCode.SUCCESS.number();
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

    private void printResult(DisasterRecoveryClient.Restored restored) {
        var label = restored.label();
        context.printLine("Cluster " + label.cluster() + " restored to its state at " + label.takenAt() + " (revision "
                + label.revision() + "): " + BackupClusterCommand.contents(label) + ".");
        context.printLine("Current node (" + restored.node() + ") is its only manager.");
        context.printLine("");
        RemovedManagersNotice.printNotice(context, restored.dropped());
        JoinTokenCommand.printJoin(context, Node.Role.WORKER, restored.workerToken());
        if (!restored.unlockKey().isEmpty()) {
            context.printLine("Autolock was enabled when the backup was taken, so it is enabled on this manager.");
            UnlockKeyCommand.printUnlock(context, restored.unlockKey());
        }
    }
}
