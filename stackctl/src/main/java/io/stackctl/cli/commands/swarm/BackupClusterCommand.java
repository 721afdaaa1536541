package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.DisasterRecoveryClient.BackupMetadata;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.commands.backup.PassphraseOption;
import io.stackctl.cli.framework.AtomicNewFile;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stackctl cluster backup}. */
@Command(
        description = "Back up the cluster state to an encrypted file",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl cluster backup",
            "  stackctl cluster backup -o /backup/today.backup --passphrase-file /etc/stackctl/passphrase",
            "",
            "The backup contains stacks and their history, secrets, configs, nodes, join tokens and the "
                    + "root CA key. It does not contain named volumes, uploaded images or large project files.",
            "The cluster keeps running during the backup. An existing file is never overwritten."
        })
public final class BackupClusterCommand implements Callable<Integer> {
    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private final CommandContext context;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "File to write (default: stackctl-TIME.backup in the current directory)")
    private String output = "";

    @Mixin
    private final PassphraseOption passphrase = new PassphraseOption();

    public BackupClusterCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        write(output, passphrase);
        return ExitCode.SUCCESS.number();
    }

    void write(String output, PassphraseOption passphrase)
            throws CommandException, ClusterException, InterruptedException {
        var name = output.isEmpty()
                ? "stackctl-" + TIMESTAMP_FORMAT.format(context.clock().instant()) + ".backup"
                : output;
        try (var file = AtomicNewFile.create(Path.of(name))) {
            var secret = passphrase.read(context, true);
            try (var client = context.connect();
                    var feed = client.disasterRecovery().backup(secret)) {
                var label = feed.metadata();
                long size = feed.writeTo(file.output());
                file.commit();
                printResult(name, label, size);
            }
        } catch (FileAlreadyExistsException exists) {
            throw CommandException.error(
                    name + " already exists, and a backup never overwrites a file: choose another name with -o");
        } catch (IOException failure) {
            throw CommandException.error("cannot write " + name + ": " + FileErrors.reason(failure));
        }
        context.printLine(name);
    }

    private void printResult(String name, BackupMetadata label, long size) {
        context.printNotice("cluster " + label.cluster() + " at revision " + label.revision() + ", " + size + " bytes: "
                + contents(label) + ", join tokens and the root CA key");
        context.printNotice(
                "Named volumes and uploaded images are not included. After a restore, push the images again, and deploy projects with large bound files again.");
        context.printNotice("");
        context.printNotice("To restore it, run this command on a host that is not part of a cluster:");
        context.printNotice("");
        context.printNotice("    stackctl cluster restore --advertise-addr ADDRESS " + name);
        context.printNotice("");
        context.printNotice("Store the passphrase separately from the file. The backup cannot be read without it, and "
                + "anyone who has both controls the cluster.");
    }

    /** Returns a summary such as {@code 3 nodes, 1 stack, ...}. */
    static String contents(BackupMetadata label) {
        return String.join(
                ", ",
                count(label.nodes(), "node"),
                count(label.stacks(), "stack"),
                count(label.services(), "service"),
                count(label.secrets(), "secret"),
                count(label.configs(), "config"));
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
