package io.stackctl.cli.commands.network;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FilterOption;
import io.stackctl.cli.framework.ListOptions;
import io.stackctl.cli.listing.NetworkRows;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stackctl network ls}. */
@Command(
        description = "List cluster networks",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl network ls", "  stackctl network ls -q --filter dangling=true"})
public final class ListNetworksCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(names = "--no-trunc", description = "Do not truncate the output")
    private boolean noTruncation;

    @Mixin
    private final ListOptions list = new ListOptions();

    @Mixin
    private final FilterOption filter = new FilterOption();

    public ListNetworksCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var filters = NetworkRows.filters(filter.flags);
        var listing = list.listing(NetworkRows.LAYOUT);
        try (var client = context.connect()) {
            context.print(listing.print(NetworkRows.of(client.networks().list(), filters, !noTruncation)));
        }
        return ExitCode.SUCCESS.number();
    }
}
