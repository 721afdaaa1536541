package io.stackctl.cli;

import static io.stackctl.cli.CommandTree.Branch.leaf;

import io.stackctl.cli.CommandTree.Branch;
import io.stackctl.cli.network.AttachContainerCommand;
import io.stackctl.cli.network.CreateNetworkCommand;
import io.stackctl.cli.network.InspectNetworkCommand;
import io.stackctl.cli.network.ListNetworksCommand;
import io.stackctl.cli.network.PruneNetworksCommand;
import io.stackctl.cli.network.RemoveNetworksCommand;
import java.util.List;

/** The {@code network} subcommands. */
final class NetworkCommands {
    static final List<Branch> ALL = List.of(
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
