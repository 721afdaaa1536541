package io.stackctl.cli.commands.backup;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ListOptions;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.volume.VolumeMount;
import java.util.ArrayList;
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
        description = "Show the schedule and last result of each backup, data without backups, and unfinished restores",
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
            var coverage = overview.coverage().orElse(BackupOverview.Coverage.NONE);
            var rows = Stream.concat(
                            overview.statuses().stream()
                                    .filter(status -> target.isEmpty()
                                            || status.stack().equals(target)
                                            || names.contains(status.subject().name()))
                                    .filter(status -> !list.namesOnly()
                                            || !status.subject().name().isEmpty())
                                    .map(status -> BackupRows.of(status, coverage, now)),
                            overview.restores().stream()
                                    .filter(restore -> target.isEmpty()
                                            || names.contains(restore.volume())
                                            || restore.volume().startsWith(target + "_"))
                                    .map(BackupRows::of))
                    .toList();
            List<BackupOverview.Gap> gaps =
                    coverage.gaps().stream().filter(this::isSelected).toList();
            var allRows = new ArrayList<>(rows);
            gaps.stream()
                    .filter(gap -> !isShownByStatuses(gap, overview))
                    .forEach(gap -> allRows.add(BackupRows.of(gap)));
            if (!allRows.isEmpty() || target.isEmpty()) {
                context.print((gaps.isEmpty() ? listing : list.listing(BackupRows.STATUSES_WITH_GAPS)).print(allRows));
            }
            if (rows.isEmpty() && !target.isEmpty()) {
                throw CommandException.error("no backup of " + target + " is scheduled or recorded");
            }

            if (overview.repositories().isEmpty()) {
                context.printNotice(
                        "The cluster has no backup repository. Add one with: stackctl backup repository add");
            }
        }
        return ExitCode.SUCCESS.number();
    }

    /** {@code --quiet} prints only names that other backup commands accept. */
    private boolean isSelected(BackupOverview.Gap gap) {
        return !list.namesOnly()
                && (List.of("", gap.name(), gap.stack()).contains(target)
                        || gap.services().contains(target));
    }

    private static boolean isShownByStatuses(BackupOverview.Gap gap, BackupOverview overview) {
        long copies = overview.statuses().stream()
                .filter(gap::explains)
                .map(BackupStatus::subject)
                .distinct()
                .count();
        return copies > 0 && copies >= gap.nodes().size();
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
