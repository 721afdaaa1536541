package io.stackctl.cli.commands.backup;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.cli.client.BackupClient;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.InspectOptions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl backup inspect}. */
@Command(
        description = "Display the snapshots of backups, and how to read them with restic",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl backup inspect --pretty shop_data"})
public final class InspectBackupCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            paramLabel = "STACK|VOLUME|SERVICE|ID",
            description = "What was backed up, or the ID of a backup or snapshot")
    private String target = "";

    @Mixin
    private final SelectorOptions selection = new SelectorOptions();

    @Mixin
    private final InspectOptions options = new InspectOptions();

    public InspectBackupCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        var selector = selection.selector(context, target);
        try (var client = context.connect()) {
            var warnings = new LinkedHashSet<String>();
            var found = find(client, selector, warnings);
            if (found.isEmpty() && selector.id().isEmpty()) {
                found = find(client, selector.targetAsId(), warnings);
            }
            warnings.forEach(warning -> context.printNotice("warning: " + warning));
            if (found.isEmpty()) {
                throw CommandException.error("no backup matches " + target + "; list them with: stackctl backup ls");
            }
            var details = new SnapshotDetails(client.backups().describe());
            context.print(options.print(found, details::of, details::pretty));
        }
        return ExitCode.SUCCESS.number();
    }

    private static List<BackupSnapshot> find(ClusterClient client, BackupClient.Selector selector, Set<String> warnings)
            throws ClusterException, InterruptedException {
        try {
            return client.backups().list(selector, warnings::add);
        } catch (ClusterException failure) {
            if (failure.reason() != ClusterException.Reason.NOT_FOUND) {
                throw failure;
            }
            warnings.add(String.valueOf(failure.getMessage()));
            return List.of();
        }
    }
}
