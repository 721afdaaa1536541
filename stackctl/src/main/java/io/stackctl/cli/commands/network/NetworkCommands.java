package io.stackctl.cli.commands.network;

import static io.stackctl.cli.framework.CommandTreeNode.leaf;

import io.stackctl.cli.framework.CommandTreeNode;
import java.util.List;

/** The {@code network} subcommands. */
public final class NetworkCommands {
    public static final List<CommandTreeNode> ALL = List.of(
            leaf(context -> new AttachContainerCommand(context, AttachContainerCommand.ConnectAction.IN), "connect"),
            leaf(CreateNetworkCommand::new, "create"),
            leaf(
                    context -> new AttachContainerCommand(context, AttachContainerCommand.ConnectAction.OUT),
                    "disconnect"),
            leaf(InspectNetworkCommand::new, "inspect"),
            leaf(ListNetworksCommand::new, "ls", "list"),
            leaf(PruneNetworksCommand::new, "prune"),
            leaf(RemoveNetworksCommand::new, "rm", "remove"));

    private NetworkCommands() {}
}
