package io.stackctl.cli.commands.backup;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ListOptions;
import io.stackctl.volume.VolumeMount;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl backup status}. */
@Command(
        description = "Show the schedule and last result of each backup, and unfinished restores",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl backup status", "  stackctl backup status shop"})
public final class BackupStatusCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "0..1", paramLabel = "STACK|VOLUME|SERVICE", description = "Show only its backups and restores")
    private String target = "";

    @Mixin
    private final ListOptions list = new ListOptions();

    public BackupStatusCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var listing = list.listing(BackupRows.STATUSES);
        try (var client = context.connect()) {
            var overview = client.backups().describe();
            var names = names(client);
            var now = context.clock().instant();
            var rows = Stream.concat(
                            overview.statuses().stream()
                                    .filter(status -> target.isEmpty()
                                            || status.stack().equals(target)
                                            || names.contains(status.subject().name()))
                                    .filter(status -> !list.namesOnly()
                                            || !status.subject().name().isEmpty())
                                    .map(status -> BackupRows.of(status, now)),
                            overview.restores().stream()
                                    .filter(restore -> target.isEmpty()
                                            || names.contains(restore.volume())
                                            || restore.volume().startsWith(target + "_"))
                                    .map(BackupRows::of))
                    .toList();
            if (rows.isEmpty() && !target.isEmpty()) {
                throw CommandException.error("no backup of " + target + " is scheduled or recorded");
            }
            context.print(listing.print(rows));
            if (overview.repositories().isEmpty()) {
                context.printNotice(
                        "The cluster has no backup repository. Add one with: stackctl backup repository add");
            }
        }
        return ExitCode.SUCCESS.number();
    }

    /** Returns the target's name, and the names of the volumes that its services mount. */
    private Set<String> names(ClusterClient client) throws ClusterException, InterruptedException {
        var names = new HashSet<>(Set.of(target));
        if (!target.isEmpty()) {
            client.services(Optional.empty(), List.of()).services().stream()
                    .filter(service ->
                            service.name().equals(target) || service.stackName().equals(Optional.of(target)))
                    .flatMap(service -> VolumeMount.of(service.spec()).stream())
                    .forEach(mount -> names.add(mount.name()));
        }
        return names;
    }
}
