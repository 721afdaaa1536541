package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FilterOption;
import io.stackctl.cli.framework.ListOptions;
import io.stackctl.cli.listing.Cells;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stackctl volume ls}. */
@Command(
        description = "List the named volumes of all nodes",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl volume ls",
            "  stackctl volume ls --filter status=old",
            "",
            "Filters: dangling, driver, label, name, node, service, stack, status."
        })
public final class ListVolumesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ListOptions list = new ListOptions();

    @Mixin
    private final FilterOption filter = new FilterOption();

    public ListVolumesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var filters = VolumeRows.filters(filter.flags);
        // Reports an invalid --format before connecting.
        var _ = list.listing(VolumeRows.LAYOUT);
        try (var client = context.connect()) {
            var listed = client.volumes().list(List.of(), !list.namesOnly());
            var backups =
                    list.namesOnly() ? BackupOverview.NONE : client.backups().describe();
            var ages = new HashMap<String, String>();
            backups.lastSuccessByVolume()
                    .forEach((volume, last) -> ages.put(
                            volume,
                            last.map(at -> Cells.backupAge(at, context.clock().instant()))
                                    .orElse("never")));
            var rows = VolumeRows.of(
                    listed.volumes(),
                    filters,
                    list.namesOnly(),
                    (volume, copy) -> copy.isCurrent() || backups.savesCopyOn(volume, copy.nodeId())
                            ? ages.getOrDefault(volume, "")
                            : "",
                    context.clock().instant());
            boolean leftovers = listed.volumes().stream()
                    .anyMatch(volume -> volume.copies().stream().anyMatch(volume::isLeftover));
            boolean lastWrites = listed.volumes().stream()
                    .flatMap(volume -> volume.copies().stream().filter(volume::isLeftover))
                    .anyMatch(copy -> copy.lastWrite().isPresent());
            boolean standbys = listed.volumes().stream()
                    .anyMatch(volume -> volume.standby().isPresent());
            context.print(list.listing(VolumeRows.layout(!ages.isEmpty(), standbys, lastWrites, leftovers))
                    .print(rows));
            VolumeCopies.printWarnings(context, listed);
        }
        return ExitCode.SUCCESS.number();
    }
}
