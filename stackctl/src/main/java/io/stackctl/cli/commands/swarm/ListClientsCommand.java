package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ListOptions;
import io.stackctl.cli.listing.ClientRows;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stackctl swarm client ls}. */
@Command(
        description = "List valid client certificates",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl swarm client ls", "  stackctl swarm client ls --format '{{.Name}} {{.ExpiresAt}}'"})
public final class ListClientsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ListOptions list = new ListOptions();

    public ListClientsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var listing = list.listing(ClientRows.LAYOUT);
        try (var client = context.connect()) {
            context.print(listing.print(
                    ClientRows.of(client.certificates().list(), context.clock().instant())));
        }
        return ExitCode.SUCCESS.number();
    }
}
