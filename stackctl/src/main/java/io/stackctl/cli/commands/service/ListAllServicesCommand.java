package io.stackctl.cli.commands.service;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FilterOption;
import io.stackctl.cli.framework.ListOptions;
import io.stackctl.cli.listing.ServiceRows;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stackctl service ls}. */
@Command(
        description = "List all services, both in stacks and standalone",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl service ls", "  stackctl service ls --filter name=redis -q"})
public final class ListAllServicesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ListOptions list = new ListOptions();

    @Mixin
    private final FilterOption filter = new FilterOption();

    public ListAllServicesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var filters = ServiceRows.filters(filter.flags);
        var listing = list.listing(ServiceRows.LAYOUT);
        try (var client = context.connect()) {
            var services = client.services(Optional.empty(), List.of());
            context.print(listing.print(
                    ServiceRows.of(services, filters, context.terminal().outIsTerminal())));
        }
        return ExitCode.SUCCESS.number();
    }
}
