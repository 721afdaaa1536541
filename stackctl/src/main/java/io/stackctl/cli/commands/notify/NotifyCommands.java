package io.stackctl.cli.commands.notify;

import static io.stackctl.cli.framework.Branch.leaf;

import io.stackctl.cli.framework.Branch;
import java.util.List;

/** The {@code notify} subcommands. */
public final class NotifyCommands {
    public static final List<Branch> ALL = List.of(
            leaf(AddWebhookCommand::new, "add"),
            leaf(ListWebhooksCommand::new, "ls", "list"),
            leaf(RemoveWebhooksCommand::new, "rm", "remove"),
            leaf(TestWebhookCommand::new, "test"));

    private NotifyCommands() {}
}
