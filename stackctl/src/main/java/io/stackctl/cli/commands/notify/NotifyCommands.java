package io.stackctl.cli.commands.notify;

import static io.stackctl.cli.framework.CommandTreeNode.leaf;

import io.stackctl.cli.framework.CommandTreeNode;
import java.util.List;

/** The {@code notify} subcommands. */
public final class NotifyCommands {
    public static final List<CommandTreeNode> ALL = List.of(
            leaf(AddWebhookCommand::new, "add"),
            leaf(ListWebhooksCommand::new, "ls", "list"),
            leaf(RemoveWebhooksCommand::new, "rm", "remove"),
            leaf(TestWebhookCommand::new, "test"));

    private NotifyCommands() {}
}
