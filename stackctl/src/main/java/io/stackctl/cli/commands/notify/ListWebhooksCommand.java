package io.stackctl.cli.commands.notify;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ListOptions;
import io.stackctl.cli.listing.WebhookRows;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stackctl notify ls}. */
@Command(
        description = "List the webhooks and the state of their deliveries",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl notify ls", "  stackctl notify ls --format '{{.Name}} {{.Queued}} {{.Error}}'"})
public final class ListWebhooksCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ListOptions list = new ListOptions();

    public ListWebhooksCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var listing = list.listing(WebhookRows.LAYOUT);
        try (var client = context.connect()) {
            context.print(listing.print(WebhookRows.of(client.webhooks().list())));
        }
        return ExitCode.SUCCESS.number();
    }
}
