package io.stackctl.cli;

import static io.stackctl.cli.CommandTree.Branch.group;
import static io.stackctl.cli.CommandTree.Branch.leaf;

import io.stackctl.cli.CommandTree.Branch;
import io.stackctl.cli.node.DemoteNodesCommand;
import io.stackctl.cli.node.InspectNodeCommand;
import io.stackctl.cli.node.ListNodeTasksCommand;
import io.stackctl.cli.node.ListNodesCommand;
import io.stackctl.cli.node.PromoteNodesCommand;
import io.stackctl.cli.node.RemoveNodesCommand;
import io.stackctl.cli.node.UpdateNodeCommand;
import io.stackctl.cli.swarm.CreateClientCommand;
import io.stackctl.cli.swarm.InitClusterCommand;
import io.stackctl.cli.swarm.JoinClusterCommand;
import io.stackctl.cli.swarm.JoinTokenCommand;
import io.stackctl.cli.swarm.LeaveClusterCommand;
import io.stackctl.cli.swarm.ListClientsCommand;
import io.stackctl.cli.swarm.RevokeClientsCommand;
import io.stackctl.cli.swarm.RootCertificateCommand;
import io.stackctl.cli.swarm.UnlockClusterCommand;
import io.stackctl.cli.swarm.UnlockKeyCommand;
import io.stackctl.cli.swarm.UpdateClusterCommand;
import java.util.List;

/** The {@code node} and {@code swarm} subcommands. */
final class NodeCommands {
    static final List<Branch> NODE = List.of(
            leaf(DemoteNodesCommand::new, "demote"),
            leaf(InspectNodeCommand::new, "inspect"),
            leaf(ListNodesCommand::new, "ls", "list"),
            leaf(PromoteNodesCommand::new, "promote"),
            leaf(ListNodeTasksCommand::new, "ps"),
            leaf(RemoveNodesCommand::new, "rm", "remove"),
            leaf(UpdateNodeCommand::new, "update"));

    static final List<Branch> SWARM = List.of(
            leaf(RootCertificateCommand::new, "ca"),
            group(
                    "client",
                    "Manage client certificates for connecting to the swarm over tcp://",
                    List.of(
                            leaf(CreateClientCommand::new, "create"),
                            leaf(ListClientsCommand::new, "ls", "list"),
                            leaf(RevokeClientsCommand::new, "rm", "remove"))),
            leaf(InitClusterCommand::new, "init"),
            leaf(JoinClusterCommand::new, "join"),
            leaf(JoinTokenCommand::new, "join-token"),
            leaf(LeaveClusterCommand::new, "leave"),
            leaf(UnlockClusterCommand::new, "unlock"),
            leaf(UnlockKeyCommand::new, "unlock-key"),
            leaf(UpdateClusterCommand::new, "update"));

    private NodeCommands() {}
}
