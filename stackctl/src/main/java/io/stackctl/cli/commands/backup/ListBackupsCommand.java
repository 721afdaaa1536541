package io.stackctl.cli.commands.backup;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ListOptions;
import java.util.HashSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl backup ls}. */
@Command(
        description = "List the backups in the repositories, oldest first",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl backup ls",
            "  stackctl backup ls --at 2d shop_data",
            "",
            "There is a row for each restic snapshot. The snapshots of one backup share its ID."
        })
public final class ListBackupsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "0..1", paramLabel = "STACK|VOLUME|SERVICE", description = "List only its backups")
    private String target = "";

    @Mixin
    private final SelectorOptions selection = new SelectorOptions();

    @Mixin
    private final ListOptions list = new ListOptions();

    public ListBackupsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var selector = selection.selector(context, target);
        var listing = list.listing(BackupRows.SNAPSHOTS);
        try (var client = context.connect()) {
            var seen = new HashSet<String>();
            var snapshots = client.backups().list(selector, warning -> context.printNotice("warning: " + warning));
            if (!list.namesOnly()
                    && snapshots.stream().map(BackupSnapshot::origin).distinct().count() > 1) {
                context.printNotice(
                        "These backups are from several clusters, or copies of one. Show which with: stackctl backup ls --format 'table {{.ID}}\\t{{.Time}}\\t{{.Name}}\\t{{.Origin}}'");
            }
            context.print(listing.print(snapshots.stream()
                    .filter(snapshot -> !list.namesOnly() || seen.add(snapshot.backupId()))
                    .map(BackupRows::of)
                    .toList()));
        }
        return ExitCode.SUCCESS.number();
    }
}
